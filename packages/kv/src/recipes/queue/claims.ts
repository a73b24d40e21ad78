/** How workers get jobs, and wait for them. */

import { since } from '../../versions.js';
import { maxJobsPerStep } from './checks.js';
import { paidBytes, waiterCostOf } from './cost.js';
import { defaultAttempts, type QueueEditor } from './editor.js';
import type { Job } from './job.js';
import type { WithOptionsOf } from './job-options.js';
import { countInWindow } from './maintenance.js';
import { countOf, noMeta, progressOf, waiterOf } from './records.js';
import type { Action, KvClaimedJob, KvQueueResult, Liveness } from './types.js';
import { withoutUndefined, withValue } from './values.js';

/**
 * A claim or bulk retry takes no further job once the values of its jobs total this many bytes. The results of logged
 * commands depend on this number, so it must never change.
 */
const bytesPerStep = 1024 * 1024;

/**
 * The most jobs and bytes that one step may handle. They shrink with the map's work limits, so that low limits make a
 * step smaller instead of rejecting it.
 */
export function roomOf({ host }: QueueEditor): { readonly jobs: number; readonly bytes: number } {
  const { workLimits } = host.settings;
  return {
    jobs: Math.min(maxJobsPerStep, Math.floor(workLimits.maxKeysVisited / 16)),
    bytes: Math.min(bytesPerStep, workLimits.maxBytesTouched / 2),
  };
}

export function claim(editor: QueueEditor, step: Action<'claim'>, place: number): KvQueueResult {
  const { queue, store } = editor;
  const waiter = step.waiter ?? `${editor.moment.index}-${place}`;
  countInWindow(editor, 0);
  const share = shareOf(editor, waiter) + (step.stalled === 'pass' ? 0 : queue.jobs.suspects.size);
  // A queue without an active job may always claim one job, even if other queues have used up the budget for claims.
  const claimsLeft = Math.max(editor.host.quota.claimsLeft, Number(queue.jobs.byState.active.size === 0));
  const most = Math.min(step.count, roomOf(editor).jobs, share, queue.allowed, claimsLeft);
  const taken: Taken = most === 0 ? { jobs: [], passes: step.stalled === 'pass' } : take(editor, step, most, place);
  const { jobs, lease, passes, leavesLine, isStalledNext } = taken;
  const { isSuspectNext } = queue;
  const rest = { ...step, waiter, count: leavesLine ? 0 : step.count - jobs.length };
  return {
    ...{ jobs, ...(lease !== undefined && { lease }), waiter },
    ...wait(editor, rest, place, passes && isSuspectNext),
    ...(store.version >= since.claimDetails && { version: store.version }),
    ...(isStalledNext && { isStalledNext }),
    ...(isSuspectNext && { isSuspectNext }),
    ...(store.version >= since.largeRetention &&
      queue.retention.evicted && { evicted: { ...queue.retention.evicted } }),
  };
}

interface Taken {
  readonly jobs: readonly KvClaimedJob[];
  readonly lease?: string;
  /**
   * True if the worker skips jobs that are suspected of crashing workers: it asked to, or has just taken one such job.
   */
  readonly passes: boolean;
  /**
   * Set only for the modes `stop` and `alone` of application version 4: the worker does not wait for further jobs, or
   * the claim has stopped before a suspect.
   */
  readonly leavesLine?: boolean;
  readonly isStalledNext?: boolean;
}

function take(editor: QueueEditor, step: Action<'claim'>, most: number, place: number): Taken {
  const { stalled } = step;
  const index = editor.queue.jobs;
  const room = roomOf(editor);
  const worker = editor.host.quota.keptOf('worker', step.worker, paidBytes.worker, most);
  const lease = editor.grant(step.ttlMs, place);
  const holder = JSON.stringify({ worker });
  const jobs: KvClaimedJob[] = [];
  const isAlone = stalled === 'alone' && isMarked(editor, index.next!);
  const stops = stalled === 'stop' || (stalled === 'alone' && !isAlone);
  let passes = stalled === 'pass';
  let isStalledNext = false;
  for (let bytes = 0; jobs.length < (isAlone ? 1 : most) && bytes < room.bytes;) {
    const job = passes ? index.ready.first()?.[1] : index.next;
    if (job === undefined) break;
    const { id, meta } = job;
    isStalledNext = stops && isMarked(editor, job);
    if (isStalledNext) break;
    passes ||= stalled === 'one' && isMarked(editor, job);
    const record = editor.get(`${job.folder}/${id}`)!;
    const attempt = job.token === 0 ? 1 : countOf(editor.get(`attempts/${id}`)) + 1;
    const size = record.bytes + (job.hasProgress ? editor.get(`progress/${id}`)!.bytes : 0);
    bytes += size;
    editor.meter.produce(size);
    editor.put(`claims/${id}`, meta.id === undefined ? holder : JSON.stringify({ worker, id: meta.id }), lease);
    // This write also gives the delivery its token: the key's new version, which is the index of this entry.
    editor.put(`attempts/${id}`, String(attempt));
    jobs.push(withValue({ id, attempt, ...detailsOf(editor, job) }, record));
  }
  countInWindow(editor, jobs.length);
  return { jobs, lease, passes, leavesLine: isAlone || isStalledNext, isStalledNext };
}

/** Whether the job is suspected of crashing its worker. Workers run such jobs apart from each other. */
function isMarked({ store }: QueueEditor, { meta }: Job): boolean {
  return (store.version >= since.suspects ? meta.isSuspect : meta.hasStalled) === true;
}

/** The most jobs that this worker may take, so that the other idle workers get theirs. */
function shareOf(editor: QueueEditor, waiter: string): number {
  const { available, promised, asleep, awake } = editor.queue;
  const own = editor.get(`waiters/${waiter}`);
  const woken = own === undefined ? 0 : waiterOf(own).woken;
  const even = editor.host.rules.jobs.shareOf(available, asleep.size + awake + Number(own === undefined));
  // Leave the jobs that are reserved for other woken workers, but take at least one, because those workers may be dead.
  return Math.min(available, Math.max(even, woken), Math.max(1, available - promised + woken));
}

function detailsOf(editor: QueueEditor, job: Job): object | undefined {
  const { id, meta, hasProgress } = job;
  if (meta === noMeta && !hasProgress) return undefined;
  const { group, runTimeoutMs, trace, schedule, tick, failures = 0, attempts = defaultAttempts } = meta;
  if (editor.store.version < since.claimDetails) return withoutUndefined({ group });
  return withoutUndefined({
    ...({ group, ownId: meta.id, runTimeoutMs, trace } satisfies WithOptionsOf<'claim', 'id'>),
    stalls: isMarked(editor, job) ? (meta.stalls ?? 1) : undefined,
    isLastAttempt: (editor.store.version >= since.lastAttempt && failures + 1 >= attempts) || undefined,
    schedule: schedule === undefined ? undefined : { id: schedule, tick: tick ?? 0 },
    lastProgress: hasProgress ? progressOf(editor.get(`progress/${id}`)) : undefined,
  });
}

/**
 * Registers an idle worker (a waiter) for `count` jobs, behind the other idle workers. A `count` of 0 unregisters it.
 * Returns `woken: true` if a job is already available, so the worker can claim without opening a watch.
 */
function wait(editor: QueueEditor, step: Omit<Action<'wait'>, 'action'>, place: number, passes = false): KvQueueResult {
  const { queue } = editor;
  const { waiter, count } = step;
  if (count === 0) {
    editor.delete(`waiters/${waiter}`);
    return { woken: false };
  }
  // Without room for the waiter's key, make the worker claim again. Writing the key would fail the whole command,
  // including its claims and acknowledgements.
  const hasRoom = editor.host.quota.hasRoomForWaiter(waiterCostOf(queue.jobs.keyCost, waiter));
  if (!hasRoom && editor.store.hasPendingChanges && editor.get(`waiters/${waiter}`) === undefined) {
    return { woken: true };
  }
  editor.put(`waiters/${waiter}`, `{"wants":${count}${passes ? ',"passes":true' : ''}}`, leaseOf(editor, step, place));
  return { woken: queue.asleep.size === 1 && queue.available > queue.promised };
}

/**
 * Like `wait`, but a worker that was woken meanwhile keeps its reserved jobs. Otherwise a second worker would be woken
 * for them.
 */
export function waitAgain(editor: QueueEditor, step: Action<'wait'>, place: number): KvQueueResult {
  const own =
    step.count > 0 && editor.store.version >= since.claimDetails ? editor.get(`waiters/${step.waiter}`) : undefined;
  return own !== undefined && waiterOf(own).woken > 0 ? { woken: true } : wait(editor, step, place);
}

/**
 * The lease for a waiter's key. An unusable lease is replaced instead of failing the command, which may also
 * acknowledge jobs.
 */
function leaseOf(editor: QueueEditor, { lease, idleMs }: Liveness, place: number): string {
  const { leases } = editor.store;
  const isUsable =
    lease !== undefined &&
    leases.live(lease, editor.moment.clusterTime) !== undefined &&
    leases.countKeys(lease) < editor.host.settings.workLimits.maxKeysVisited / 2;
  if (isUsable) return lease;
  return idleMs === undefined ? '' : editor.grant(idleMs, place);
}
