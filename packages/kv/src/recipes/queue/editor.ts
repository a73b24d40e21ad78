import { crc32 } from 'node:zlib';
import { type Moment, newLeaseId } from '../../engine/lease-times.js';
import { Meter } from '../../engine/meter.js';
import type { Account, Quota } from '../../quota.js';
import type { KvRecord } from '../../store/record.js';
import type { Settings } from '../../store/settings.js';
import type { Store } from '../../store/store.js';
import { flatKey } from '../../tree/flat-key.js';
import { since } from '../../versions.js';
import { paidBytes } from './cost.js';
import type { Job } from './job.js';
import { sortable, type ValueFolder, valueFolders } from './layout.js';
import type { QueueIndex } from './queue-index.js';
import type { Queues } from './queues.js';
import { type Meta, noMeta } from './records.js';
import type { Action, KvBackoff, KvQueueResult } from './types.js';

/* These decide the results of commands, so they must be equal in every release that has application version 3. */
export const defaultAttempts = 5;
export const defaultBackoff: KvBackoff = { delayMs: 1_000 };
const defaultMaxBackoffMs = 3_600_000;

/** The parts of the job lifecycle that differ between application versions. */
export interface JobRules {
  /** `value` is the stored form of the result. */
  complete(editor: QueueEditor, job: Job, step: Action<'ack'>, value: string | undefined): KvQueueResult;
  requeue(editor: QueueEditor, job: Job, step: Action<'fail' | 'nack' | 'release'>): void;
  /** Handles a stall: the job's claim has expired before its worker reported an outcome. */
  stall(editor: QueueEditor, job: Job, error: string): void;
  remove(editor: QueueEditor, job: Job, outcome: 'removed' | 'cancelled'): void;
  /** Whether a dead letter may be retried. */
  mayRetry(queue: QueueIndex, job: Job): boolean;
  /** Deletes one expired result, notice or dead letter. Returns false if there is none. */
  expire(editor: QueueEditor): boolean;
  /** Evicts or shrinks one stored result of the queue. The queue must have at least one. */
  shrinkResults(editor: QueueEditor): void;
  /** Evicts results of any queue, as far as the quota needs it. */
  evictResults(host: QueueHost, moment: Moment): void;
  /** The most jobs that one worker gets when `jobs` are divided among `workers`. */
  shareOf(jobs: number, workers: number): number;
}

/** The parts of the map that queues use. */
export interface QueueHost {
  readonly store: Store;
  readonly queues: Queues;
  readonly account: Readonly<Account>;
  readonly quota: Quota;
  readonly rules: { readonly jobs: JobRules };
  readonly settings: Pick<Settings, 'quotaBytes' | 'workLimits'>;
  runIfItFits<T>(step: () => T): T | { readonly rejection: object };
}

/** Changes the keys of one queue, within one entry. The queue's index follows each write at once. */
export class QueueEditor {
  readonly store: Store;

  constructor(
    readonly host: QueueHost,
    readonly queue: QueueIndex,
    readonly moment: Moment,
    readonly meter = new Meter(null),
  ) {
    this.store = host.store;
  }

  /** The time of the current log entry on the map's `ElapsedClock`, in milliseconds. Due times use this clock. */
  get now(): number {
    return this.store.clock.at(this.moment.clusterTime);
  }

  /** The date of the entry, by the leader's clock. */
  get date(): number {
    return Math.max(0, Math.floor(this.moment.wallTime ?? 0));
  }

  get(path: string): KvRecord | undefined {
    return this.store.tree.get(flatKey(this.queue.prefix, path));
  }

  put(path: string, text: string, lease = ''): void {
    this.meter.visit();
    this.store.put(flatKey(this.queue.prefix, path), text, this.moment.index, lease);
  }

  delete(path: string): void {
    this.meter.visit();
    this.store.delete(flatKey(this.queue.prefix, path), this.moment.index);
  }

  /** Deletes a result. Not metered, because eviction must not make an acknowledgement fail. */
  evict(result: { readonly name: string }): void {
    this.store.delete(flatKey(this.queue.prefix, `results/${result.name}`), this.moment.index);
  }

  /**
   * The expiry time of a record that is kept for `keepMs`. It is rounded up, so that one wake-up deletes many records.
   */
  keptUntil(keepMs: number, stepMs = Math.ceil(keepMs / 8)): number {
    return Math.ceil((this.store.clock.startDelay(this.moment.clusterTime) + keepMs) / stepMs) * stepMs;
  }

  /**
   * Creates a lease that is removed with its last key, and returns its id. `step` goes into the id, so that the leases
   * of one log entry differ.
   */
  grant(ttlMs: number, step: number): string {
    const id = newLeaseId(this.store, this.moment, step);
    this.store.grant({ id, ttlMs, kind: 'claim' }, this.moment.clusterTime);
    return id;
  }

  /** The next unused job id. Ids can be taken by jobs that were imported from another cluster. */
  newId(): string {
    for (;;) {
      const id = sortable(this.store.nextSequence(this.moment.clusterTime));
      if (this.store.version < since.jobRecords || this.queue.jobs.get(id) === undefined) return id;
    }
  }

  setMeta(id: string, changes: Meta): void {
    const meta = this.queue.jobs.get(id)?.meta ?? noMeta;
    const text = JSON.stringify({ ...meta, event: undefined, ...changes });
    if (text !== '{}') this.put(`meta/${id}`, text);
  }

  dueAfter(delayMs: number): { readonly due: number; readonly dueAt: number } {
    const { clusterTime, wallTime = 0 } = this.moment;
    return {
      due: Math.ceil(this.store.clock.startDelay(clusterTime) + delayMs),
      dueAt: Math.max(0, Math.ceil(wallTime + delayMs)),
    };
  }

  /** Moves a delayed or dead job to the waiting state. Returns the size in bytes of the value that was moved. */
  makeDue(job: Job, changes?: Meta): number {
    const since = this.store.nextSequence(this.moment.clusterTime);
    this.setMeta(job.id, { ...changes, due: undefined, dueAt: undefined, since });
    this.unclaim(job);
    return this.move(job, job.meta.group === undefined ? 'jobs' : 'grouped');
  }

  unclaim(job: Job): void {
    if (job.claim !== 'none') this.delete(`claims/${job.id}`);
  }

  /** The fields that record a failure: its date, and the error, truncated if the map is short of room. */
  failure(error: string): Meta {
    return { failedAt: this.date, error: this.host.quota.keptOf('error', error, paidBytes.error, 2) };
  }

  /** Deletes every key of the job but its result. */
  erase(job: Job): void {
    const { id } = job;
    this.deleteValues(job);
    this.unclaim(job);
    if (job.token > 0) this.delete(`attempts/${id}`);
    if (job.meta !== noMeta) this.delete(`meta/${id}`);
    if (job.hasProgress) this.delete(`progress/${id}`);
  }

  /** Moves the job's value to another directory, and returns the number of bytes moved. */
  move(job: Job, to: ValueFolder): number {
    if (job.folder === to) return 0;
    const { text, bytes } = this.get(`${job.folder}/${job.id}`)!;
    this.meter.touch(bytes);
    this.put(`${to}/${job.id}`, text);
    this.deleteValues(job, to);
    return bytes;
  }

  deleteValues(job: Job, kept?: ValueFolder): void {
    for (const [bit, folder] of valueFolders.entries()) {
      if (folder !== kept && (job.folders & (1 << bit)) !== 0) this.delete(`${folder}/${job.id}`);
    }
  }
}

/**
 * The retry delay in milliseconds after this number of failures. It multiplies in a loop, because `**` may round
 * differently in another version of V8, and members would diverge.
 */
export function backoffOf({ id }: Job, backoff: KvBackoff, failures = 1): number {
  const { delayMs, factor = 2, maxDelayMs = Math.max(delayMs, defaultMaxBackoffMs), jitter = 0 } = backoff;
  let delay = delayMs;
  for (let i = 1; i < Math.min(failures, 1_000) && delay < maxDelayMs; i++) delay *= factor;
  // Deterministic jitter. The multiplication mixes the bits, because similar texts have similar checksums.
  const share = (Math.imul(crc32(`${id}:${failures}`), 0x9e3779b1) >>> 0) / 2 ** 32;
  return Math.ceil(Math.min(delay, maxDelayMs) * (1 - jitter * share));
}
