import { EventEmitter } from 'node:events';
import { inspect } from 'node:util';
import { type CallOptions, type Clock, RaftError, type Timer } from '@raft/base';
import { onAbort } from '@raft/base/helpers';
import type { KvEvent } from '../../types.js';
import { rules } from '../arguments.js';
import { countOfNothing, type KvNode, query } from '../node.js';
import { exposed } from './contents.js';
import { Feed } from './feed.js';
import type { KvMirror, KvMirrorEvents, KvMirrorOptions } from './types.js';

interface Waiter {
  /** The revision to reach; infinity until the read of the cluster's revision returns. */
  revision: number;
  resolve(): void;
  reject(reason: unknown): void;
}

const defaults = { maxBytes: 64 * 1024 * 1024, staleAfterMs: 5_000, syncTimeoutMs: 10_000 };
/**
 * `staleAfterMs` is divided by this number to get the interval of freshness checks and of the watch's progress reports.
 * Each check may wait one interval for a report, and checks are one interval apart. So a healthy mirror is confirmed
 * within three intervals, which leaves a margin of two.
 */
const intervalsUntilStale = 5;

/** Shows the contents of a `Feed`, and tracks how current they are. */
export class Mirror<V> extends EventEmitter implements KvMirror<V> {
  readonly #node: KvNode;
  readonly #clock: Clock;
  readonly #staleAfterMs: number;
  readonly #stopListening: () => void;
  readonly #feed: Feed<V>;
  readonly #closed = new AbortController();
  readonly #waiters = new Set<Waiter>();
  #staleAt = Number.NEGATIVE_INFINITY;
  #hasReportedStale = false;
  #staleTimer: Timer | undefined;
  #checkTimer: Timer | undefined;

  static async open<V>(node: KvNode, clock: Clock, prefix: string, options: KvMirrorOptions): Promise<KvMirror<V>> {
    if (typeof prefix !== 'string') throw rules.mirror.error("is not valid: give a prefix, such as 'flags/'");
    if (node.watch === undefined) throw rules.mirror.error('needs a node that has a watch method');
    options.signal?.throwIfAborted();
    const mirror = new Mirror<V>(node, clock, prefix, options);
    try {
      const startedAt = clock.now();
      await mirror.#feed.load();
      void mirror.#feed.run().then(mirror.close);
      mirror.#confirmed(startedAt);
      // If loading the keys was slow, as during an election, catch up first. Otherwise the new mirror could
      // exceed `staleAfterMs` just after it is returned.
      if (clock.now() - startedAt > mirror.#intervalMs) await mirror.sync();
      mirror.#scheduleCheck();
      return mirror;
    } catch (error) {
      mirror.close();
      options.signal?.throwIfAborted();
      throw error;
    }
  }

  private constructor(node: KvNode, clock: Clock, prefix: string, options: KvMirrorOptions) {
    super();
    const { maxBytes, staleAfterMs, timeoutMs, signal } = options;
    this.#node = node;
    this.#clock = clock;
    this.#staleAfterMs = staleAfterMs ?? defaults.staleAfterMs;
    this.#stopListening = onAbort(signal, this.close);
    this.#feed = new Feed<V>({
      node,
      clock,
      prefix,
      maxBytes: maxBytes ?? defaults.maxBytes,
      progressIntervalMs: this.#intervalMs,
      call: { signal: this.#closed.signal, ...(timeoutMs !== undefined && { timeoutMs }) },
      advanced: (events) => this.#advanced(events),
      failed: (error) => this.#failed(error),
    });
  }

  get revision(): number {
    return this.#feed.revision;
  }

  /** Reads the clock, because after a pause of the process the timer may not have fired yet. */
  get isStale(): boolean {
    return this.#closed.signal.aborted || this.#clock.now() >= this.#staleAt;
  }

  get size(): number {
    return this.#feed.contents.items.size;
  }

  has(key: string): boolean {
    return this.#feed.contents.items.has(key);
  }

  get(key: string): V | undefined {
    return exposed(this.#feed.contents.items.get(key)?.value);
  }

  keys(): MapIterator<string> {
    return [...this.#feed.contents.items.keys()].sort().values();
  }

  values(): MapIterator<V> {
    return Array.from(this.keys(), (key) => this.get(key) as V).values();
  }

  entries(): MapIterator<[string, V]> {
    return Array.from(this.keys(), (key): [string, V] => [key, this.get(key) as V]).values();
  }

  [Symbol.iterator](): MapIterator<[string, V]> {
    return this.entries();
  }

  forEach(callback: (value: V, key: string, mirror: this) => void, thisArg?: unknown): void {
    for (const [key, value] of this) callback.call(thisArg, value, key, this);
  }

  [inspect.custom](): Map<string, V> {
    return new Map(this);
  }

  async sync(options?: CallOptions): Promise<void> {
    await this.#catchUp(rules.sync.check(options) ?? {}, true);
  }

  readonly close = (): void => {
    if (this.#closed.signal.aborted) return;
    const reason = new RaftError('RAFT_STOPPED', 'the mirror was closed, or its node has stopped: open a new mirror');
    this.#closed.abort(reason);
    this.#stopListening();
    this.#staleTimer?.cancel();
    this.#checkTimer?.cancel();
    for (const waiter of this.#waiters) waiter.reject(reason);
    this.#notify('close');
  };

  [Symbol.dispose](): void {
    this.close();
  }

  get #intervalMs(): number {
    return this.#staleAfterMs / intervalsUntilStale;
  }

  /**
   * Schedules the next check that the mirror is current. The watch cannot prove that: on a partitioned member it just
   * delivers nothing. So each check makes a linearizable read, which needs a majority.
   */
  #scheduleCheck(): void {
    const { signal } = this.#closed;
    if (signal.aborted) return;
    const next = (): void => this.#scheduleCheck();
    const check = (): void => void this.#catchUp({ signal, timeoutMs: this.#staleAfterMs }, false).then(next, next);
    this.#checkTimer = this.#clock.setTimer(check, this.#intervalMs);
  }

  /** Reads the cluster's revision, and waits until the feed has reached it. */
  async #catchUp(call: CallOptions, hurries: boolean): Promise<void> {
    this.#closed.signal.throwIfAborted();
    const startedAt = this.#clock.now();
    const timeoutMs = call.timeoutMs ?? defaults.syncTimeoutMs;
    let waiter!: Waiter;
    const reached = new Promise<void>((resolve, reject) => {
      waiter = { revision: Number.POSITIVE_INFINITY, resolve, reject };
    });
    let timer: Timer | undefined;
    this.#waiters.add(waiter);
    const stopListening = onAbort(call.signal, waiter.reject);
    query(this.#node, countOfNothing, { ...call, timeoutMs }).then(({ index }) => {
      if (index <= this.revision || !this.#waiters.has(waiter)) return waiter.resolve();
      waiter.revision = index;
      timer = this.#clock.setTimer(
        () => waiter.reject(notCurrent(timeoutMs)),
        startedAt + timeoutMs - this.#clock.now(),
      );
      if (hurries) this.#feed.hurryTo(index);
    }, waiter.reject);
    try {
      await reached;
      this.#confirmed(startedAt);
    } finally {
      timer?.cancel();
      this.#waiters.delete(waiter);
      stopListening();
    }
  }

  /** Records that the mirror has every write that completed before the time `at`, and restarts the staleness timer. */
  #confirmed(at: number): void {
    this.#staleAt = Math.max(this.#staleAt, at + this.#staleAfterMs);
    if (this.isStale) return;
    this.#staleTimer?.cancel();
    const expire = (): void => this.#becameStale(notCurrent(this.#staleAfterMs));
    this.#staleTimer = this.#clock.setTimer(expire, this.#staleAt - this.#clock.now());
    if (!this.#hasReportedStale) return;
    this.#hasReportedStale = false;
    this.#notify('current');
  }

  #becameStale(reason: RaftError): void {
    this.#staleAt = Number.NEGATIVE_INFINITY;
    if (this.#hasReportedStale) return;
    this.#hasReportedStale = true;
    if (this.listenerCount('stale') === 0) process.emitWarning(`a mirror is stale: ${reason.message}`, 'RaftWarning');
    this.#notify('stale', reason);
  }

  #advanced(events: readonly KvEvent<V>[]): void {
    for (const waiter of this.#waiters) if (waiter.revision <= this.revision) waiter.resolve();
    if (events.length === 0 || this.listenerCount('change') === 0) return;
    const copies = events.map((event) => (event.type === 'put' ? { ...event, value: exposed(event.value) } : event));
    this.#notify('change', copies);
  }

  /**
   * Reports a permanent error at once, since it needs an operator. Transient errors only show once `staleAfterMs` has
   * passed.
   */
  #failed(error: RaftError): void {
    if (error.retryable || error.code === 'RAFT_TIMEOUT' || error.code === 'RAFT_COMPACTED') return;
    for (const waiter of this.#waiters) waiter.reject(error);
    this.#becameStale(error);
  }

  #notify<T extends keyof KvMirrorEvents>(type: T, ...data: Parameters<KvMirrorEvents<V>[T]>): void {
    for (const listener of this.rawListeners(type)) {
      new Promise((resolve) => resolve(listener.apply(this, data))).catch((error: unknown) =>
        process.emitWarning(`a '${type}' listener of a mirror failed: ${inspect(error)}`, 'RaftWarning'),
      );
    }
  }
}

function notCurrent(ms: number): RaftError {
  const message = `the mirror has not caught up for ${ms} ms: check that this process reaches a majority of the members`;
  return new RaftError('RAFT_TIMEOUT', message);
}
