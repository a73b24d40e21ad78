/** The queue of a cluster at application version 2, as during an upgrade: workers look for jobs, and claim them with plain transactions. */
import type { ReadOptions } from '@raft/core';
import type { KvEntry, KvOperation } from '@raft/kv';
import { thisProcess } from '../keys.js';
import type { Channel, QueueTxn } from '../queue/channel.js';
import type { Claim, Ending } from '../queue/delivery.js';
import { nextEvent } from '../waiting.js';

/** The value of a claim that only delays the next delivery. */
const delayed = false;

export class Version2Claims {
  /** The claims that this process is sending, so that its concurrent takers try different jobs. */
  readonly #claiming = new Map<string, Promise<unknown>>();

  constructor(
    private readonly channel: Channel,
    private readonly ttlMs: number,
  ) {}

  /** Gives a claim, or waits until there may be a job and gives null. */
  async next(signal: AbortSignal): Promise<Claim | null> {
    const { kv, prefix } = this.channel;
    const revision = await kv.revision({ signal });
    // The version may have risen before this revision, with jobs that only the state machine hands out.
    if (!(await this.channel.isVersion2(signal))) return null;
    const claim = await this.#claimOldest({ signal, consistency: 'local', minIndex: revision });
    if (claim !== null) return claim;
    await nextEvent(kv, { prefix, from: revision + 1, signal }, ({ type, key }) =>
      (type === 'put' ? /^(jobs|grouped)\// : /^claims\//).test(key.slice(prefix.length)),
    );
    return null;
  }

  async #claimOldest(read: ReadOptions): Promise<Claim | null> {
    const { kv, prefix } = this.channel;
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
    // A claim that fails with an error leaves its job free, and causes no event.
    for (const [entry, sent] of skipped) {
      const claim = await sent.then(
        () => null,
        () => this.#claim(idOf(entry.key), entry, read.signal),
      );
      if (claim !== null) return claim;
    }
    return null;
  }

  /** A claim that was sent is not aborted: its job would be hidden until the claim ends. */
  async #claim(id: string, { key, value }: KvEntry<unknown>, signal: AbortSignal | undefined): Promise<Claim | null> {
    signal?.throwIfAborted();
    const { kv, prefix } = this.channel;
    const [claim, sentAt] = [`${prefix}claims/${id}`, kv.clock.now()];
    const sent = kv.txn({
      if: [
        { key, exists: true },
        { key: claim, exists: false },
      ],
      then: [
        { type: 'increment', key: `${prefix}attempts/${id}` },
        { type: 'set', key: claim, value: thisProcess(), ttlMs: this.ttlMs },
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

/** What ends or extends a delivery. It knows no results and no dead letters, and a failed job is delayed by the default backoff. */
export function version2Txn(prefix: string, step: Ending, attempt: number): QueueTxn {
  const [job, claim, attempts] = ['jobs', 'claims', 'attempts'].map((folder) => `${prefix}${folder}/${step.id}`);
  const remove = (key: string | undefined): KvOperation => ({ type: 'delete', key: key! });
  const isCurrent = [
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
