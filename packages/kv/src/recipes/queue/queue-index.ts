import { type Account, growthOf } from '../../quota.js';
import { type KvRecord, recordOverheadBytes } from '../../store/record.js';
import { flatKey } from '../../tree/flat-key.js';
import { keyCostOf, queueCostOf, resultIndexBytes, sideCostOf, waiterCostOf } from './cost.js';
import { JobIndex } from './job-index.js';
import { isJobId, jobFolders, sortable } from './layout.js';
import { countOf, expiryOf, noSettings, settingsOf, type Window, waiterOf, windowOf } from './records.js';
import { Sorted } from './sorted.js';

export interface Waiter {
  readonly name: string;
  readonly wants: number;
}

/** What the keys of one queue say. Like `JobIndex`, it follows from the keys alone. */
export class QueueIndex {
  readonly jobs: JobIndex;
  /** The waiters that were not woken, the one that has waited longest first. */
  readonly asleep = new Sorted<Waiter>();
  /** The number of jobs for which waiters were woken that have not answered yet. */
  promised = 0;
  /** The names of results, by the time until which they are kept. */
  readonly results = new Sorted<{ readonly name: string; readonly until: number }>();
  resultBytes = 0;
  settings = noSettings;
  window: Window = [];
  failures = 0;
  keys = 0;
  /** The key under which `Queues` has this queue's wake time. */
  timerKey: string | undefined;
  /** What the quota counts for its waiters, its results, the keys of the queue as a whole, and keys of no known kind. */
  readonly #bytes = { waiters: 0, results: 0, own: 0, unknown: 0 };

  constructor(readonly prefix: string) {
    this.jobs = new JobIndex(keyCostOf(prefix));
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
      if (previous !== undefined) this.#placeResult(name, previous, false);
      if (record !== undefined) this.#placeResult(name, record, true);
      this.#bytes.results += growthOf(key, previous, record) + added * resultIndexBytes;
    } else if (this.#readOwnKey(path, record)) {
      this.#bytes.own += sideCostOf(this.jobs.keyCost, record) - sideCostOf(this.jobs.keyCost, previous);
    } else this.#bytes.unknown += growthOf(key, previous, record);
  }

  /** Adds the queue's size to the account, or subtracts it. Its indexes count with what keeps the queue in existence. */
  charge(account: Account, sign: 1 | -1): void {
    if (this.keys === 0) return;
    const { waiters, results, own, unknown } = this.#bytes;
    account.data += sign * this.jobs.bytes;
    account.recipes += sign * (waiters + unknown);
    account.results += sign * results;
    const cost = sign * queueCostOf(this.jobs.keyCost, own);
    if (this.jobs.bytes > 0) account.data += cost;
    else if (this.keys > this.results.size) account.recipes += cost;
    else account.results += cost;
  }

  /** The number of jobs that the limits allow to be claimed. */
  get available(): number {
    return Math.max(0, Math.min(this.#availableAtAnyRate(), this.#allowedByRate()));
  }

  /** The elapsed time at which the window next has room, if jobs wait for that. */
  get windowOpens(): number {
    const { rate } = this.settings;
    const isLimited =
      rate !== null && this.window.length > 0 && this.#availableAtAnyRate() > Math.max(0, this.#allowedByRate());
    return isLimited ? this.window[0]![0] + rate.windowMs : Number.POSITIVE_INFINITY;
  }

  /** The elapsed time at which the queue has something to do; 0 if an entry has left work, because its own is bounded. */
  get wakeTime(): number {
    if (this.jobs.orphans.size > 0 || (this.asleep.size > 0 && this.available > this.promised)) return 0;
    return Math.min(this.jobs.nextDue, this.windowOpens, this.results.first()?.[1].until ?? Number.POSITIVE_INFINITY);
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

  /** Returns false for any other key. */
  #readOwnKey(path: string, record: KvRecord | undefined): boolean {
    if (path === 'settings') this.settings = settingsOf(record);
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
    else if (record.lease !== '') this.promised += isPresent ? woken : -woken;
  }

  #placeResult(name: string, record: KvRecord, isPresent: boolean): void {
    const until = expiryOf(record);
    this.results.toggle(flatKey(sortable(until) + sortable(record.version), name), { name, until }, isPresent);
    this.resultBytes += (isPresent ? 1 : -1) * (record.bytes + recordOverheadBytes);
  }
}
