import { type Account, growthOf } from '../../quota.js';
import type { KvRecord } from '../../store/record.js';
import { flatKey } from '../../tree/flat-key.js';
import { keyCostOf, queueCostOf, resultIndexBytes, scheduleIndexCostOf, sideCostOf, waiterCostOf } from './cost.js';
import { JobIndex } from './job-index.js';
import { jobFolders, sortable } from './layout.js';
import {
  countOf,
  noRetention,
  noSettings,
  retentionOf,
  scheduleOf,
  settingsOf,
  type Window,
  waiterOf,
  windowOf,
} from './records.js';
import { type ResultEntry, ResultIndex } from './result-index.js';
import { Sorted } from './sorted.js';
import type { KvRetentionRule } from './types.js';
import { isJobId } from './version.js';

export interface Waiter {
  readonly name: string;
  readonly wants: number;
}

/** The in-memory index of one queue. Like `JobIndex`, it is derived from the keys alone. */
export class QueueIndex {
  readonly jobs: JobIndex;
  /** The waiters that were not woken, the one that has waited longest first. */
  readonly asleep = new Sorted<Waiter>();
  /** The number of jobs reserved for woken workers that have not claimed yet. */
  promised = 0;
  /** The number of woken workers that have not claimed yet. */
  awake = 0;
  readonly results = new ResultIndex();
  /** The queue's schedules, ordered by their due time. */
  readonly schedules = new Sorted<{ readonly id: string; readonly due: number }>();
  retention = noRetention;
  settings = noSettings;
  window: Window = [];
  failures = 0;
  keys = 0;
  /** The key under which `Queues` has this queue's wake time. */
  timerKey: string | undefined;
  /** What the quota counts for each kind of key. `own` are the keys of the queue as a whole. */
  readonly #bytes = { waiters: 0, results: 0, schedules: 0, own: 0, unknown: 0 };
  /** What the quota counts for the queue as a whole. */
  #cost: number;

  constructor(readonly prefix: string) {
    this.jobs = new JobIndex(keyCostOf(prefix));
    this.#cost = queueCostOf(this.jobs.keyCost, 0);
  }

  changed(key: string, previous: KvRecord | undefined, record: KvRecord | undefined): void {
    const added = Number(record !== undefined) - Number(previous !== undefined);
    this.keys += added;
    const path = key.slice(this.prefix.length);
    const slash = path.indexOf('/');
    const [folder, name] = [path.slice(0, Math.max(0, slash)), path.slice(slash + 1)];
    if (jobFolders.includes(folder) && isJobId(name)) this.jobs.changed(folder, name, previous, record);
    else if (folder === 'waiters') {
      if (previous !== undefined) this.#placeWaiter(name, previous, false);
      if (record !== undefined) this.#placeWaiter(name, record, true);
    } else if (folder === 'results') {
      if (previous !== undefined) this.results.place(name, previous, false);
      if (record !== undefined) this.results.place(name, record, true);
      this.#bytes.results += growthOf(key, previous, record) + added * resultIndexBytes;
    } else if (folder === 'schedules') {
      this.#placeSchedule(name, previous, false);
      this.#placeSchedule(name, record, true);
      this.#bytes.schedules += growthOf(key, previous, record) + added * scheduleIndexCostOf(name);
    } else if (folder === 'schedule-values') this.#bytes.schedules += growthOf(key, previous, record);
    else if (this.#readOwnKey(path, record)) {
      this.#bytes.own += sideCostOf(this.jobs.keyCost, record) - sideCostOf(this.jobs.keyCost, previous);
      this.#cost = queueCostOf(this.jobs.keyCost, this.#bytes.own);
    } else this.#bytes.unknown += growthOf(key, previous, record);
  }

  /**
   * Adds the queue's size to the account, or subtracts it. The fixed cost goes to `data` if the queue has jobs or
   * schedules, to `results` if it has only results, and otherwise to `recipes`.
   */
  charge(account: Account, sign: 1 | -1): void {
    if (this.keys === 0) return;
    const { waiters, results, schedules, unknown } = this.#bytes;
    account.data += sign * (this.jobs.bytes + schedules);
    account.recipes += sign * (waiters + unknown);
    account.results += sign * (results + 2 * this.results.ownIdLength);
    const cost = sign * this.#cost;
    if (this.jobs.bytes + schedules > 0) account.data += cost;
    else if (this.keys > this.results.size) account.recipes += cost;
    else account.results += cost;
  }

  /** The number of jobs that the limits allow to be claimed. */
  get available(): number {
    return Math.max(0, Math.min(this.#availableAtAnyRate(), this.#allowedByRate()));
  }

  /** The elapsed time at which the rate limit next allows a claim; infinity if it blocks no job. */
  get windowOpens(): number {
    const { rate } = this.settings;
    const isLimited =
      rate !== null && this.window.length > 0 && this.#availableAtAnyRate() > Math.max(0, this.#allowedByRate());
    return isLimited ? this.window[0]![0] + rate.windowMs : Number.POSITIVE_INFINITY;
  }

  /** The elapsed time at which the queue next needs maintenance; 0 if the last entry ran out of budget for it. */
  get wakeTime(): number {
    if (this.jobs.orphans.size > 0 || (this.asleep.size > 0 && this.available > this.promised)) return 0;
    const { nextTick, windowOpens, completedExpiry, deadExpiry, noticeExpiry } = this;
    return Math.min(this.jobs.nextDue, nextTick, windowOpens, completedExpiry, deadExpiry, noticeExpiry);
  }

  get nextTick(): number {
    return this.schedules.first()?.[1].due ?? Number.POSITIVE_INFINITY;
  }

  /**
   * The elapsed time at which the first notice expires. The next two getters do the same for completed and dead jobs.
   */
  get noticeExpiry(): number {
    return this.results.notices.first()?.[1].until ?? Number.POSITIVE_INFINITY;
  }

  get completedExpiry(): number {
    const { completed: rule, since } = this.retention;
    const first = this.nextRecordToExpire;
    if (first === undefined) return Number.POSITIVE_INFINITY;
    return rule === null ? first.until : expiryOf(rule, first.at ?? since, this.results.completed.size);
  }

  get deadExpiry(): number {
    const { dead: rule, since } = this.retention;
    const { byDeath } = this.jobs;
    if (rule === null || byDeath.size === 0) return Number.POSITIVE_INFINITY;
    return expiryOf(rule, byDeath.first()![1].meta.diedAt ?? since, byDeath.size);
  }

  /** A retention replaces the expiry times that the records were written with. */
  get nextRecordToExpire(): ResultEntry | undefined {
    const { byExpiry, completed } = this.results;
    return (this.retention.completed === null ? byExpiry : completed).first()?.[1];
  }

  #availableAtAnyRate(): number {
    const { paused, concurrency } = this.settings;
    const { ready, byState } = this.jobs;
    return paused ? 0 : Math.min(ready.size, (concurrency ?? Number.POSITIVE_INFINITY) - byState.active.size);
  }

  #allowedByRate(): number {
    const { rate } = this.settings;
    return rate === null ? Number.POSITIVE_INFINITY : this.window.reduce((left, [, count]) => left - count, rate.limit);
  }

  /** Parses a key that belongs to the queue as a whole. Returns false for any other key. */
  #readOwnKey(path: string, record: KvRecord | undefined): boolean {
    if (path === 'settings') this.settings = settingsOf(record);
    else if (path === 'retention') this.retention = retentionOf(record);
    else if (path === 'window') this.window = windowOf(record);
    else if (path === 'failures') this.failures = countOf(record);
    else return false;
    return true;
  }

  #placeWaiter(name: string, record: KvRecord, isPresent: boolean): void {
    this.#bytes.waiters += (isPresent ? 1 : -1) * Math.max(waiterCostOf(this.jobs.keyCost, name), record.bytes);
    const { wants, woken } = waiterOf(record);
    if (woken === 0) this.asleep.toggle(sortable(record.version) + name, { name, wants }, isPresent);
    // Reserve jobs for a woken worker only if its key expires. Otherwise a dead worker would reserve them forever.
    else if (record.lease !== '') {
      this.promised += isPresent ? woken : -woken;
      this.awake += isPresent ? 1 : -1;
    }
  }

  #placeSchedule(id: string, record: KvRecord | undefined, isPresent: boolean): void {
    const due = record && scheduleOf(record)?.due;
    if (due !== undefined) this.schedules.toggle(flatKey(sortable(due), id), { id, due }, isPresent);
  }
}

/**
 * When a finished job expires. That is always after `endedAt`, because watchers would not see a key that one entry
 * writes and deletes.
 */
function expiryOf(
  { maxAgeMs, maxCount = Number.POSITIVE_INFINITY }: KvRetentionRule,
  endedAt: number,
  count: number,
): number {
  if (count > maxCount || maxAgeMs === 0) return endedAt + 1;
  if (maxAgeMs === undefined) return Number.POSITIVE_INFINITY;
  // Jobs expire together, so that a few wake-ups delete them all.
  const stepMs = Math.min(Math.ceil(maxAgeMs / 8), 60_000);
  return Math.ceil((endedAt + maxAgeMs) / stepMs) * stepMs;
}
