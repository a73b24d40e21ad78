import { keyAfter } from '../../store/key-range.js';
import type { KvRecord } from '../../store/record.js';
import { flatCopy, flatKey } from '../../tree/flat-key.js';
import { since } from '../../versions.js';
import { deferredCostOf, jobCostOf, longErrorCostOf, sideCostOf, usedCostOf, valueCostOf } from './cost.js';
import { GroupIndex } from './group-index.js';
import { Job } from './job.js';
import { maxPriority } from './job-options.js';
import { sortable, type ValueFolder, valueFolders } from './layout.js';
import { metaOf, noMeta } from './records.js';
import { Sorted } from './sorted.js';
import type { KvJobState, Versioned } from './types.js';

function stateOf({ folder, claim }: Job): KvJobState | undefined {
  if (folder === undefined || folder === 'dead' || folder === 'delayed') return folder;
  if (claim === 'none') return 'waiting';
  return claim === 'held' ? 'active' : 'delayed';
}

/**
 * Replaces the due time in the sort key of a delayed job that waits for room in the map, or that a worker of
 * application version 2 has delayed. It sorts after every real due time.
 */
const noDueTime = '~';

/**
 * The jobs of one queue, in the orders in which they are needed. Invariant: the content follows from the keys alone,
 * whatever the order of their changes. So it is equal on a member that applied the log and on one that restored a
 * snapshot, and a rollback needs no code of its own.
 *
 * Example: `grouped/1` and `grouped/2` have the same group. Both jobs are in `byState.waiting`, but only job 1 is in
 * `ready`. Writing `claims/1` moves job 1 to `byState.active`, and leaves `ready` empty. When the keys of job 1 are
 * deleted, job 2 becomes the head of the group, and enters `ready`.
 */
export class JobIndex {
  readonly #byId = new Map<string, Job>();
  /** Waiting jobs by the time since which they are due, delayed ones by their due time, and the others by id. */
  readonly byState: Readonly<Record<KvJobState, Sorted<Job>>> = {
    waiting: new Sorted(),
    delayed: new Sorted(),
    active: new Sorted(),
    dead: new Sorted(),
  };
  /** The waiting jobs that are not blocked by another job of their group, in delivery order. */
  readonly ready = new Sorted<Job>();
  /** Like `ready`, for jobs suspected of crashing workers. The separate index lets a claim skip them. */
  readonly suspects = new Sorted<Job>();
  /** Jobs without a value whose other keys are left, as after the acknowledgement of a worker of version 2. */
  readonly orphans = new Sorted<Job>();
  readonly groups = new GroupIndex();
  /** The keys of these two indexes begin with a JSON-quoted name, so a prefix search never matches a longer name. */
  readonly #byDedupeKey = new Sorted<Job>();
  readonly #byOwnId = new Sorted<Job>();
  /** The delayed jobs that wait for room in the map (see `parking.ts`), the one that has waited longest first. */
  readonly parked = new Sorted<Job>();
  /** Dead letters, the oldest first. */
  readonly byDeath = new Sorted<Job>();
  /** Those of them that a retention may delete. Deleting one that holds up its group would let the others overtake it. */
  readonly expirable = new Sorted<Job>();

  /**
   * Totals over all jobs, for the quota (see `cost.ts`). `bytes` is their full cost. `deferredBytes` is the part that
   * pushes do not reserve from application version 5, and `usedBytes` is how much of that part is in use.
   */
  bytes = 0;
  deferredBytes = 0;
  usedBytes = 0;
  longErrorBytes = 0;

  readonly #map: Versioned;

  constructor(
    readonly keyCost: number,
    map: Versioned,
  ) {
    this.#map = map;
  }

  get(id: string): Job | undefined {
    return this.#byId.get(id);
  }

  get size(): number {
    return this.#byId.size;
  }

  /**
   * When the first job that waits for room in the map is retried, on the map's `ElapsedClock`; infinity if there is
   * none.
   */
  get nextProbe(): number {
    return this.parked.size === 0 ? Number.POSITIVE_INFINITY : (this.parked.first()![1].meta.due ?? 0);
  }

  /** The elapsed time at which the next delayed job is due. */
  get nextDue(): number {
    const [key, job] = this.byState.delayed.first() ?? [];
    return job === undefined || key!.startsWith(noDueTime) ? Number.POSITIVE_INFINITY : (job.meta.due ?? 0);
  }

  /** The first job in delivery order, from either `ready` or `suspects`. */
  get next(): Job | undefined {
    const ordinary = this.ready.first();
    const suspect = this.suspects.first();
    return (ordinary === undefined || (suspect !== undefined && suspect[0] < ordinary[0]) ? suspect : ordinary)?.[1];
  }

  /**
   * Finds a later place in the delivery order for `job`, so that up to `count` ready jobs of the same priority overtake
   * it. The result is for `Meta.behind`.
   */
  placeAfter(job: Job, count: number): number | undefined {
    let place = job.meta.behind;
    let left = count;
    for (const [, { id, meta }] of this.ready.entries(keyAfter(readyKey(job)))) {
      if (left-- === 0 || (meta.priority ?? 0) !== (job.meta.priority ?? 0)) break;
      place = meta.behind ?? Number(id);
    }
    return place;
  }

  withDedupeKey(dedupeKey: string): Job | undefined {
    return this.#byDedupeKey.firstWith(JSON.stringify(dedupeKey));
  }

  /** Finds a job by the id that `push` has returned. */
  find(id: string): Job | undefined {
    const job = this.#byOwnId.firstWith(JSON.stringify(id)) ?? this.#byId.get(id);
    return job?.state === undefined ? undefined : job;
  }

  /** Updates the index after the key `folder/id` was written or deleted. `folder` is one of `jobFolders`. */
  changed(folder: string, id: string, previous: KvRecord | undefined, record: KvRecord | undefined): void {
    let job = this.#byId.get(id);
    // Attempts and progress do not affect a job's position in the indexes, unless the job has no value.
    const moves = (folder !== 'attempts' && folder !== 'progress') || job === undefined || job.folders === 0;
    if (job === undefined) {
      job = new Job(flatCopy(id));
      this.#byId.set(job.id, job);
    } else if (moves) this.#place(job, false);
    const bit = valueFolders.indexOf(folder as ValueFolder);
    if (bit >= 0) job.folders = record === undefined ? job.folders & ~(1 << bit) : job.folders | (1 << bit);
    else if (folder === 'meta') job.meta = metaOf(record);
    else if (folder === 'attempts') job.token = record?.version ?? 0;
    else if (folder === 'claims') job.claim = claimOf(record);
    else job.hasProgress = record !== undefined;
    if (moves) job.state = stateOf(job);
    const isGone = job.folders === 0 && job.claim === 'none' && !hasLeftovers(job);
    if (isGone) this.#byId.delete(job.id);
    else if (moves) this.#place(job, true);

    const { keyCost } = this;
    if (bit >= 0 || folder === 'progress') this.bytes += valueCostOf(keyCost, record) - valueCostOf(keyCost, previous);
    else job.sideBytes += sideCostOf(keyCost, record) - sideCostOf(keyCost, previous);
    this.#count(job, -1);
    job.cost = isGone ? 0 : jobCostOf(keyCost, job);
    job.usedCost = isGone ? 0 : usedCostOf(keyCost, job, deferredCostOf(keyCost, job.cost));
    this.#count(job, 1);
  }

  #count({ cost, usedCost }: Job, sign: 1 | -1): void {
    if (cost === 0) return;
    this.bytes += sign * cost;
    this.deferredBytes += sign * deferredCostOf(this.keyCost, cost);
    this.usedBytes += sign * usedCost;
  }

  /**
   * Adds the job to the indexes of its state, or removes it. Their keys depend on the job's fields, so it must be
   * removed before those change, and added again afterwards.
   */
  #place(job: Job, isPresent: boolean): void {
    const { id, state, meta } = job;
    if (state === undefined) {
      if (meta.group !== undefined && job.isAborting) this.#placeInGroup(job, meta.group, isPresent);
      else if (hasLeftovers(job)) this.orphans.toggle(id, job, isPresent);
      return;
    }
    this.byState[state].toggle(stateKey(job, state), job, isPresent);
    this.longErrorBytes += (isPresent ? 1 : -1) * longErrorCostOf(job);
    if (job.isParked) this.parked.toggle(flatKey(sortable(meta.parkedAt!), id), job, isPresent);
    if (meta.id !== undefined) this.#byOwnId.toggle(flatKey(JSON.stringify(meta.id), id), job, isPresent);
    if (state === 'dead') {
      const key = flatKey(sortable(meta.diedAt ?? 0), id);
      this.byDeath.toggle(key, job, isPresent);
      const holds = meta.holdsGroup === true && this.#map.version >= since.heldGroups;
      if (holds && meta.group !== undefined) this.#placeInGroup(job, meta.group, isPresent);
      else this.expirable.toggle(key, job, isPresent);
      return;
    }
    if (meta.dedupeKey !== undefined) {
      this.#byDedupeKey.toggle(flatKey(JSON.stringify(meta.dedupeKey), id), job, isPresent);
    }
    if (meta.group === undefined) this.#setReady(job, isPresent);
    else this.#placeInGroup(job, meta.group, isPresent);
  }

  #placeInGroup(job: Job, group: string, isPresent: boolean): void {
    const head = this.groups.headOf(group);
    this.groups.place(job, group, isPresent);
    const nextHead = this.groups.headOf(group);
    if (nextHead === head) return;
    this.#setReady(head, false);
    this.#setReady(nextHead, true);
  }

  #setReady(job: Job | undefined, isReady: boolean): void {
    if (job?.state !== 'waiting') return;
    (job.meta.isSuspect === true ? this.suspects : this.ready).toggle(readyKey(job), job, isReady);
  }
}

function claimOf(record: KvRecord | undefined): Job['claim'] {
  if (record === undefined) return 'none';
  return record.text === 'false' ? 'delay' : 'held';
}

const hasLeftovers = ({ token, meta, hasProgress }: Job): boolean => token > 0 || meta !== noMeta || hasProgress;

function stateKey(job: Job, state: KvJobState): string {
  const { id, meta } = job;
  if (state === 'delayed') {
    return flatKey(job.folder === 'delayed' && !job.isParked ? sortable(meta.due ?? 0) : noDueTime, id);
  }
  return state === 'waiting' && meta.since !== undefined ? flatKey(sortable(meta.since), id) : id;
}

/**
 * The sort key by priority, then id. `!` sorts before digits and `~` after them, so priority 0 can use the id itself.
 */
function readyKey({ id, meta: { priority = 0, behind } }: Job): string {
  const place = behind === undefined ? id : flatKey(sortable(behind), id);
  return priority === 0 ? place : flatKey((priority > 0 ? '!' : '~') + sortable(maxPriority - priority), place);
}
