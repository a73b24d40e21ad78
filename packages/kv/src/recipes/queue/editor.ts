import { crc32 } from 'node:zlib';
import { type Moment, newLeaseId } from '../../engine/lease-times.js';
import { Meter } from '../../engine/meter.js';
import type { Quota } from '../../quota.js';
import type { KvRecord } from '../../store/record.js';
import type { Settings } from '../../store/settings.js';
import type { Store } from '../../store/store.js';
import { flatKey } from '../../tree/flat-key.js';
import { paidBytes } from './cost.js';
import type { Job } from './job-index.js';
import { sortable, type ValueFolder, valueFolders } from './layout.js';
import type { QueueIndex } from './queue-index.js';
import type { Queues } from './queues.js';
import { type Meta, noMeta } from './records.js';
import type { KvBackoff } from './types.js';

/* These decide the results of commands, so they must be equal in every release that has application version 3. */
const defaultAttempts = 5;
const defaultMaxBackoffMs = 3_600_000;

/** The parts of the map that queues use. */
export interface QueueHost {
  readonly store: Store;
  readonly queues: Queues;
  readonly quota: Quota;
  readonly settings: Pick<Settings, 'quotaBytes' | 'workLimits'>;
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

  /** A lease that ends with its last key. `step` tells the leases of one entry apart. */
  grant(ttlMs: number, step: number): string {
    const id = newLeaseId(this.store, this.moment, step);
    this.store.grant({ id, ttlMs, kind: 'claim' }, this.moment.clusterTime);
    return id;
  }

  /** An imported job has its id from another cluster's sequence, and must not be overwritten. */
  newId(): string {
    for (;;) {
      const id = sortable(this.store.nextSequence(this.moment.clusterTime));
      if (this.store.level < 4 || this.queue.jobs.get(id) === undefined) return id;
    }
  }

  setMeta(id: string, changes: Meta): void {
    const text = JSON.stringify({ ...this.queue.jobs.get(id)?.meta, ...changes });
    if (text !== '{}') this.put(`meta/${id}`, text);
  }

  dueAfter(delayMs: number): Meta {
    const { clusterTime, wallTime = 0 } = this.moment;
    return {
      due: Math.ceil(this.store.clock.startDelay(clusterTime) + delayMs),
      dueAt: Math.max(0, Math.ceil(wallTime + delayMs)),
    };
  }

  /** Makes a delayed or dead job wait for a worker. Returns the bytes that it has moved. */
  makeDue(job: Job, changes?: Meta): number {
    const since = this.store.nextSequence(this.moment.clusterTime);
    this.setMeta(job.id, { ...changes, due: undefined, dueAt: undefined, since });
    this.unclaim(job);
    return this.#move(job, job.meta.group === undefined ? 'jobs' : 'grouped');
  }

  delay(job: Job, delayMs: number): void {
    if (delayMs === 0) return;
    this.setMeta(job.id, this.dueAfter(delayMs));
    this.#move(job, 'delayed');
  }

  unclaim(job: Job): void {
    if (job.claim !== 'none') this.delete(`claims/${job.id}`);
  }

  /** Uses up an attempt, and returns whether the job has another. If not, it is now a dead letter. */
  countFailure(job: Job, error: string, changes?: Meta): boolean {
    const failures = Math.min((job.meta.failures ?? 0) + 1, Number.MAX_SAFE_INTEGER);
    const failedAt = Math.max(0, Math.floor(this.moment.wallTime ?? 0));
    const kept = this.host.quota.keptOf('error', error, paidBytes.error, 2);
    this.setMeta(job.id, { ...changes, failures, failedAt, error: kept });
    this.put('failures', String(this.queue.failures + 1));
    if (failures < (job.meta.attempts ?? defaultAttempts)) return true;
    this.#move(job, 'dead');
    return false;
  }

  /** Deletes every key of the job but its result. */
  erase(job: Job): void {
    const { id } = job;
    this.#deleteValues(job);
    this.unclaim(job);
    if (job.token > 0) this.delete(`attempts/${id}`);
    if (job.meta !== noMeta) this.delete(`meta/${id}`);
  }

  #move(job: Job, to: ValueFolder): number {
    if (job.folder === to) return 0;
    const { text, bytes } = this.get(`${job.folder}/${job.id}`)!;
    this.meter.touch(bytes);
    this.put(`${to}/${job.id}`, text);
    this.#deleteValues(job, to);
    return bytes;
  }

  #deleteValues(job: Job, kept?: ValueFolder): void {
    for (const [bit, folder] of valueFolders.entries()) {
      if (folder !== kept && (job.folders & (1 << bit)) !== 0) this.delete(`${folder}/${job.id}`);
    }
  }
}

/** The delay after the job's latest failure. It multiplies in a loop, because `**` may round differently in another V8. */
export function backoffOf({ id, meta: { failures = 1 } }: Job, backoff: KvBackoff): number {
  const { delayMs, factor = 2, maxDelayMs = Math.max(delayMs, defaultMaxBackoffMs), jitter = 0 } = backoff;
  let delay = delayMs;
  for (let i = 1; i < Math.min(failures, 1_000) && delay < maxDelayMs; i++) delay *= factor;
  // The checksums of similar texts share bits, which the multiplication mixes.
  const share = (Math.imul(crc32(`${id}:${failures}`), 0x9e3779b1) >>> 0) / 2 ** 32;
  return Math.ceil(Math.min(delay, maxDelayMs) * (1 - jitter * share));
}
