// biome-ignore-all lint/complexity/noArguments: a surplus argument is rejected, and must not appear in the signatures.
import type { ApplyOptions, Holding, ReadOptions } from '@raft/core';
import { type JsonValue, type KvEntry, type KvInput, type KvOperation, plainValue } from '@raft/kv';
import { type Kv, prefixOf, thisProcess } from './keys.js';
import { checkInteger, checkKv } from './options.js';
import { rules } from './rules.js';
import { nextEvent, persist, unlessStopped, type WaitOptions, withSignal } from './waiting.js';

export interface QueueOptions {
  /** A job that is not acknowledged within this many milliseconds is delivered again. Default 30 000. */
  readonly ackWithinMs?: number;
}

/** One delivery of a job. Its methods return false, and change nothing, once the delivery has ended. */
export interface Job<T> {
  /** The same in every delivery: use it to make the work idempotent. */
  readonly id: string;
  readonly value: T;
  /** Counts the job's deliveries from 1, so it is also a fencing token for this job. */
  readonly attempt: number;
  /** Removes the job from the queue. */
  ack(options?: ApplyOptions): Promise<boolean>;
  /** Gives the job back, to be delivered again after `delayMs` (default 0). */
  nack(options?: ApplyOptions & { readonly delayMs?: number }): Promise<boolean>;
  /** Restarts the time for the acknowledgement. */
  extend(options?: ApplyOptions): Promise<boolean>;
}

export interface Queue<T> {
  /** Adds a job, once, and returns its id. */
  push<Given = T>(value: KvInput<T, Given>, options?: ApplyOptions): Promise<string>;
  /** Waits for the oldest job that nobody is working on. */
  take(options?: WaitOptions): Promise<Job<T>>;
  /** Takes one job after another, until the node is stopped gracefully. That stop waits for the body of the loop. */
  jobs(options?: Pick<WaitOptions, 'signal'>): AsyncGenerator<Job<T>, void>;
  /** The number of jobs that are not acknowledged, including those being worked on. */
  size(options?: ReadOptions): Promise<number>;
}

/** A work queue with at-least-once delivery. `T` is JSON or bytes, and is not checked at run time. */
export function queue<T = JsonValue>(kv: Kv, name: string, options: QueueOptions = {}): Queue<T> {
  checkKv(kv);
  const { ackWithinMs = 30_000 } = rules.queue.check(options, arguments[3]) ?? {};
  checkInteger('ackWithinMs', ackWithinMs, 1);
  return new WorkQueue(kv, name, ackWithinMs);
}

/** The value of a claim that only delays the next delivery. */
const delayed = false;

/** A job is `jobs/ID`, with `attempts/ID` once it was delivered, and with `claims/ID` until that delivery ends. */
class WorkQueue<T> implements Queue<T> {
  readonly #prefix: string;
  readonly #jobs: string;
  readonly #claims: string;
  /** The claims that this process is sending, so that its concurrent takers try different jobs. */
  readonly #claiming = new Map<string, Promise<unknown>>();
  readonly #holdings = new WeakMap<Job<T>, Holding>();

  constructor(
    private readonly kv: Kv,
    private readonly name: string,
    private readonly ackWithinMs: number,
  ) {
    this.#prefix = prefixOf('queue', name);
    this.#jobs = `${this.#prefix}jobs/`;
    this.#claims = `${this.#prefix}claims/`;
  }

  async push(value: unknown, options?: ApplyOptions): Promise<string> {
    const call = rules.push.check(options, arguments[2]);
    const step = { type: 'append', prefix: this.#jobs, value: plainValue(value, 'value') as JsonValue } as const;
    const { results } = await this.kv.txn({ then: [step] }, call);
    return results[0].key.slice(this.#jobs.length);
  }

  async take(options: WaitOptions = {}): Promise<Job<T>> {
    const call = rules.take.check(options, arguments[1]) ?? {};
    return persist(this.kv, call, `no job came from the queue '${this.name}'`, (signal) => this.#take(signal));
  }

  async *jobs(options: Pick<WaitOptions, 'signal'> = {}): AsyncGenerator<Job<T>, void> {
    const call = rules.jobs.check(options, arguments[1]);
    for (;;) {
      const job = await unlessStopped(this.kv, this.take(call));
      if (job === null) return;
      using _running = this.kv.holdings.task(this.#holdings.get(job));
      yield job;
    }
  }

  async size(options?: ReadOptions): Promise<number> {
    return this.kv.count(this.#jobs, rules.size.check(options, arguments[1]));
  }

  async #take(signal: AbortSignal | undefined): Promise<Job<T>> {
    const call = withSignal(signal);
    for (let revision = await this.kv.revision(call); ; ) {
      const job = await this.#claimOldest({ ...call, consistency: 'local', minIndex: revision });
      if (job !== null) return job;
      const watch = { prefix: this.#prefix, from: revision + 1, ...call };
      revision = await nextEvent(this.kv, watch, ({ type, key }) =>
        key.startsWith(type === 'put' ? this.#jobs : this.#claims),
      );
    }
  }

  async #claimOldest(read: ReadOptions): Promise<Job<T> | null> {
    const claimed = new Set<string>();
    for await (const { key } of this.kv.scan({ prefix: this.#claims, limit: 1_000 }, read)) {
      claimed.add(key.slice(this.#claims.length));
    }
    const skipped: [KvEntry<unknown>, Promise<unknown>][] = [];
    const limit = Math.min(1_000, claimed.size + this.#claiming.size + 8);
    for await (const entry of this.kv.scan({ prefix: this.#jobs, limit }, read)) {
      const id = entry.key.slice(this.#jobs.length);
      const sent = this.#claiming.get(id);
      if (sent !== undefined) skipped.push([entry, sent]);
      const job = sent !== undefined || claimed.has(id) ? null : await this.#claim(entry, read.signal);
      if (job !== null) return job;
    }
    // A claim that fails with an error leaves its job free, and causes no event.
    for (const [entry, sent] of skipped) {
      const job = await sent.then(
        () => null,
        () => this.#claim(entry, read.signal),
      );
      if (job !== null) return job;
    }
    return null;
  }

  /** A claim that was sent is not aborted: its job would be hidden until the claim ends. */
  async #claim({ key, value }: KvEntry<unknown>, signal: AbortSignal | undefined): Promise<Job<T> | null> {
    signal?.throwIfAborted();
    using _claiming = this.kv.holdings.task();
    const id = key.slice(this.#jobs.length);
    const [claim, attempts] = [this.#claims + id, `${this.#prefix}attempts/${id}`];
    const sent = this.kv.txn({
      if: [
        { key, exists: true },
        { key: claim, exists: false },
      ],
      then: [
        { type: 'increment', key: attempts },
        { type: 'set', key: claim, value: thisProcess(), ttlMs: this.ackWithinMs },
      ],
    });
    this.#claiming.set(id, sent);
    const claimed = await sent.finally(() => this.#claiming.delete(id));
    if (!claimed.ok) return null;
    const { value: attempt, version } = claimed.results[0];
    return this.#delivery({ id, value: value as T, attempt }, { key, claim, attempts }, version);
  }

  /** A delivery is known by the `version` of its attempt: a restore takes the number of attempts back, but no version. */
  #delivery(
    job: Pick<Job<T>, 'id' | 'value' | 'attempt'>,
    keys: Record<'key' | 'claim' | 'attempts', string>,
    version: number,
  ): Job<T> {
    const { claim, attempts } = keys;
    const isCurrent = [
      { key: attempts, version },
      { key: claim, exists: true },
      { key: claim, op: '!=', value: delayed },
    ] as const;
    const run = async (then: readonly KvOperation[], options: ApplyOptions | undefined): Promise<boolean> =>
      (await this.kv.txn({ if: isCurrent, then }, options)).ok;
    const remove = (key: string): KvOperation => ({ type: 'delete', key });
    const { holdings } = this.kv;
    const finish = (then: readonly KvOperation[], options: ApplyOptions | undefined): Promise<boolean> =>
      run(then, options).finally(forget);
    const holding: Holding = {
      interrupt() {},
      release: (timeoutMs) => finish([remove(claim)], { timeoutMs }),
      abandon() {},
    };
    const forget = holdings.add(holding);
    const delivery: Job<T> = {
      ...job,
      ack: async (options, surplus?: unknown) =>
        finish(Object.values(keys).map(remove), rules.ack.check(options, surplus)),
      extend: async (options, surplus?: unknown) =>
        run(
          [{ type: 'set', key: claim, value: thisProcess(), ttlMs: this.ackWithinMs }],
          rules.extend.check(options, surplus),
        ),
      async nack(given, surplus?: unknown) {
        const { delayMs = 0, ...options } = rules.nack.check(given, surplus) ?? {};
        checkInteger('delayMs', delayMs, 0);
        return finish(
          [delayMs === 0 ? remove(claim) : { type: 'set', key: claim, value: delayed, ttlMs: delayMs }],
          options,
        );
      },
    };
    this.#holdings.set(delivery, holding);
    return delivery;
  }
}
