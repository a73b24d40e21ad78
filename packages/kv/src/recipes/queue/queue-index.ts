import { type KvRecord, recordOverheadBytes } from '../../store/record.js';
import { JobIndex } from './job-index.js';
import { isJobId, sortable } from './layout.js';
import { countOf, expiryOf, noSettings, settingsOf, type Window, waiterOf, windowOf } from './records.js';
import { Sorted } from './sorted.js';

export interface Waiter {
  readonly name: string;
  readonly wants: number;
}

/** What the keys of one queue say. Like `JobIndex`, it follows from the keys alone. */
export class QueueIndex {
  readonly jobs = new JobIndex();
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

  constructor(readonly prefix: string) {}

  /** `path` is the key without the queue's prefix. */
  changed(path: string, previous: KvRecord | undefined, record: KvRecord | undefined): void {
    this.keys += Number(record !== undefined) - Number(previous !== undefined);
    const slash = path.indexOf('/');
    const [folder, name] = [path.slice(0, slash + 1), path.slice(slash + 1)];
    if (folder === 'waiters/') {
      if (previous !== undefined) this.#placeWaiter(name, previous, false);
      if (record !== undefined) this.#placeWaiter(name, record, true);
    } else if (folder === 'results/') {
      if (previous !== undefined) this.#placeResult(name, previous, false);
      if (record !== undefined) this.#placeResult(name, record, true);
    } else if (isJobId(name)) this.jobs.changed(folder.slice(0, -1), name, record);
    else if (path === 'settings') this.settings = settingsOf(record);
    else if (path === 'window') this.window = windowOf(record);
    else if (path === 'failures') this.failures = countOf(record);
  }

  /** The number of jobs that the limits allow to be claimed. */
  get available(): number {
    return Math.max(0, Math.min(this.#availableAtAnyRate, this.#allowedByRate));
  }

  /** The cluster time at which the window next has room, if jobs wait for that. */
  get windowOpens(): number {
    const { rate } = this.settings;
    const isLimited =
      rate !== null && this.window.length > 0 && this.#availableAtAnyRate > Math.max(0, this.#allowedByRate);
    return isLimited ? this.window[0]![0] + rate.windowMs : Number.POSITIVE_INFINITY;
  }

  /** The cluster time at which the queue has something to do; 0 if an entry has left work, because its own is bounded. */
  get wakeTime(): number {
    if (this.jobs.orphans.size > 0 || (this.asleep.size > 0 && this.available > this.promised)) return 0;
    return Math.min(this.jobs.nextDue, this.windowOpens, this.results.first()?.[1].until ?? Number.POSITIVE_INFINITY);
  }

  get #availableAtAnyRate(): number {
    const { paused, concurrency } = this.settings;
    const { ready, byState } = this.jobs;
    return paused ? 0 : Math.min(ready.size, (concurrency ?? Number.POSITIVE_INFINITY) - byState.active.size);
  }

  get #allowedByRate(): number {
    const { rate } = this.settings;
    return rate === null ? Number.POSITIVE_INFINITY : this.window.reduce((left, [, count]) => left - count, rate.limit);
  }

  #placeWaiter(name: string, record: KvRecord, isPresent: boolean): void {
    const { wants, woken } = waiterOf(record);
    if (woken === 0) this.asleep.toggle(sortable(record.version) + name, { name, wants }, isPresent);
    // Without a lease the promise would never end.
    else if (record.lease !== '') this.promised += isPresent ? woken : -woken;
  }

  #placeResult(name: string, record: KvRecord, isPresent: boolean): void {
    const until = expiryOf(record);
    this.results.toggle(sortable(until) + sortable(record.version) + name, { name, until }, isPresent);
    this.resultBytes += (isPresent ? 1 : -1) * (record.bytes + recordOverheadBytes);
  }
}
