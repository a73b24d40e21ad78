/**
 * The queue of a cluster at application version 2, as during an upgrade: workers look for jobs, and claim them with
 * plain transactions.
 */

import type { ApplyOptions, ReadOptions } from '@raft/core';
import type { KvCondition, KvEntry, KvOperation } from '@raft/kv';
import type { QueueTxn } from '@raft/kv/internal';
import { thisProcess } from '../keys.js';
import type { QueueApi } from '../queue/api.js';
import type { Claim, Consumer, Ending, Finish, FinishResult } from '../queue/consumer.js';
import { nextEvent } from '../waiting.js';

/** The value of a claim that only delays the next delivery. */
const delayed = false;

/** The claims that are being sent for each queue, by job, so that its concurrent consumers try different jobs. */
const claimsInFlight = new WeakMap<QueueApi, Map<string, Promise<unknown>>>();

export class Version2Consumer implements Consumer {
  readonly maxEndings = 0;
  readonly #api: QueueApi;
  readonly #ttlMs: number;
  readonly #claiming: Map<string, Promise<unknown>>;
  /** The revision at which no job was free; undefined once there may be one. */
  #emptyAt: number | undefined;

  constructor(api: QueueApi, ttlMs: number) {
    this.#api = api;
    this.#ttlMs = ttlMs;
    this.#claiming = claimsInFlight.get(api) ?? new Map();
    claimsInFlight.set(api, this.#claiming);
  }

  get isAsleep(): boolean {
    return this.#emptyAt !== undefined;
  }

  /** Claims one job at a time. */
  async claim(_count: number, signal: AbortSignal): Promise<Claim | null> {
    const revision = await this.#api.kv.revision({ signal });
    // Check again: after an upgrade, this revision may have jobs that only the state machine can assign.
    if (!(await this.#api.isVersion2(signal))) return null;
    const claim = await this.#claimOldest({ signal, consistency: 'local', minIndex: revision });
    if (claim === null) this.#emptyAt = revision;
    return claim;
  }

  async finish({ ending, attempt, steps }: Finish, options?: ApplyOptions): Promise<FinishResult> {
    const { kv, prefix } = this.#api;
    const txn = version2Txn(prefix, ending, attempt);
    const { ok } = await kv.commands.queueTxn({ ...txn, then: [...txn.then, ...steps] }, options);
    return { isValid: ok, isInLine: false };
  }

  async wait(signal: AbortSignal): Promise<void> {
    if (this.#emptyAt === undefined) return;
    const { kv, prefix } = this.#api;
    try {
      await nextEvent(kv, { prefix, from: this.#emptyAt + 1, signal }, ({ type, key }) =>
        (type === 'put' ? /^(jobs|grouped)\// : /^claims\//).test(key.slice(prefix.length)),
      );
    } finally {
      this.#emptyAt = undefined;
    }
  }

  /** Does nothing: version 2 keeps no list of idle consumers, because each of them watches the whole queue. */
  async leave(): Promise<void> {}

  async #claimOldest(read: ReadOptions): Promise<Claim | null> {
    const { kv, prefix } = this.#api;
    const idOf = (key: string): string => key.slice(key.indexOf('/', prefix.length) + 1);
    const claimed = new Set<string>();
    for await (const { key } of kv.scan({ prefix: `${prefix}claims/`, limit: 1_000 }, read)) claimed.add(idOf(key));
    const skipped: [KvEntry<unknown>, Promise<unknown>][] = [];
    const limit = Math.min(1_000, claimed.size + this.#claiming.size + 8);
    for await (const entry of kv.scan({ prefix: `${prefix}jobs/`, limit }, read)) {
      const id = idOf(entry.key);
      const sent = this.#claiming.get(id);
      if (sent !== undefined) skipped.push([entry, sent]);
      const claim = sent !== undefined || claimed.has(id) ? null : await this.#claim(id, entry, read.signal);
      if (claim !== null) return claim;
    }
    // Retry the skipped jobs whose concurrent claim failed. They are still free, and no watch event would announce
    // that.
    for (const [entry, sent] of skipped) {
      const claim = await sent.then(
        () => null,
        () => this.#claim(idOf(entry.key), entry, read.signal),
      );
      if (claim !== null) return claim;
    }
    return null;
  }

  /**
   * Tries to claim one job. `signal` does not abort the transaction once it is sent: it might still be applied, and no
   * worker would get the job until that claim expired.
   */
  async #claim(id: string, { key, value }: KvEntry<unknown>, signal: AbortSignal | undefined): Promise<Claim | null> {
    signal?.throwIfAborted();
    const { kv, prefix } = this.#api;
    const claim = `${prefix}claims/${id}`;
    const sentAt = kv.clock.now();
    const sent = kv.txn({
      if: [
        { key, exists: true },
        { key: claim, exists: false },
      ],
      then: [
        { type: 'increment', key: `${prefix}attempts/${id}` },
        { type: 'set', key: claim, value: thisProcess(), ttlMs: this.#ttlMs },
        { type: 'get', key: claim },
      ],
    });
    this.#claiming.set(id, sent);
    const claimed = await sent.finally(() => this.#claiming.delete(id));
    if (!claimed.ok) return null;
    const [{ value: attempt, version: token }, , held] = claimed.results;
    return { jobs: [{ id, value, attempt }], token, lease: held!.lease!, sentAt };
  }
}

/**
 * The transaction that ends or extends a delivery. Version 2 has no results or dead letters, and only the default
 * backoff.
 */
function version2Txn(prefix: string, step: Ending, attempt: number): QueueTxn {
  const keyIn = (folder: string): string => `${prefix}${folder}/${step.id}`;
  const job = keyIn('jobs');
  const claim = keyIn('claims');
  const attempts = keyIn('attempts');
  const remove = (key: string): KvOperation => ({ type: 'delete', key });
  const isCurrent: KvCondition[] = [
    { key: attempts, version: step.token },
    { key: claim, exists: true },
    { key: claim, op: '!=', value: delayed },
  ];
  if (step.action === 'ack') return { if: isCurrent, then: [job, claim, attempts].map(remove) };
  if (step.action === 'extend') {
    return { if: isCurrent, then: [{ type: 'set', key: claim, value: thisProcess(), ttlMs: step.ttlMs }] };
  }
  const ttlMs = step.delayMs ?? (step.action === 'fail' ? Math.min(1_000 * 2 ** (attempt - 1), 3_600_000) : 0);
  return { if: isCurrent, then: [ttlMs === 0 ? remove(claim) : { type: 'set', key: claim, value: delayed, ttlMs }] };
}
