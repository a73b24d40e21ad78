import type { WatchBatch, WatchOptions } from '@raft/base';
import { clientWindows } from '@raft/base/client-protocol';
import { stopwatch } from '@raft/base/internal';
import type { KeepAlive } from './keep-alive.js';

type Batch = WatchBatch<unknown>;

interface Reader {
  resolve(next: IteratorResult<Batch, undefined>): void;
  reject(error: unknown): void;
}

export interface WatchOwner {
  readonly keepAlive: KeepAlive;
  /** The watch has something to send: its request, or credit. */
  changed(watch: Watch): void;
  ended(watch: Watch): void;
}

/**
 * The longest interval between progress reports. They advance an idle watch, so that it can resume after a compaction.
 */
const longestProgressMs = 5_000;
const done = Object.freeze({ done: true, value: undefined } as const);

/**
 * One remote watch, as the iterator that its caller gets. It is written by hand because a generator cannot return while
 * a `next` is pending. Nothing refers to it before the first `next`, so one that is never iterated is collected.
 */
export class Watch implements AsyncGenerator<Batch, undefined> {
  /** The first index that has not been received; null until the node has said where the watch starts. */
  from: number | null = null;
  /** Its id on the current connection; 0 if it is not open there. */
  id = 0;
  /** Batches that the node may still send. */
  credit = 0;
  state: 'new' | 'active' | 'ended' = 'new';
  #batches: Batch[] = [];
  readonly #readers: Reader[] = [];
  /** Thrown once, after the batches that came before it. */
  #failure: { readonly error: unknown } | null = null;
  #sinceYieldMs = stopwatch();
  readonly #owner: WatchOwner;
  readonly #options: WatchOptions;

  constructor(
    owner: WatchOwner,
    /** The JSON text of the query. */
    readonly query: string,
    options: WatchOptions,
  ) {
    this.#owner = owner;
    this.#options = options;
  }

  /** The interval to request from the node; 0 lets the node choose. */
  get progressIntervalMs(): number {
    return Math.ceil(Math.min(this.#options.progressIntervalMs ?? 0, longestProgressMs));
  }

  /** How much credit the node can be given. */
  get room(): number {
    return clientWindows.batches - this.#batches.length - this.credit;
  }

  next(): Promise<IteratorResult<Batch, undefined>> {
    if (this.state === 'new') this.#start();
    const value = this.#batches.shift();
    if (value !== undefined) {
      this.#replenish();
      return Promise.resolve({ done: false, value });
    }
    if (this.state === 'ended') {
      const failure = this.#failure;
      this.#failure = null;
      return failure === null ? Promise.resolve(done) : Promise.reject(failure.error);
    }
    this.#owner.keepAlive.hold();
    return new Promise((resolve, reject) => this.#readers.push({ resolve, reject }));
  }

  async return(): Promise<IteratorResult<Batch, undefined>> {
    this.#batches = [];
    this.#end(null);
    this.#failure = null;
    return done;
  }

  async throw(error: unknown): Promise<IteratorResult<Batch, undefined>> {
    await this.return();
    throw error;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }

  receive(batch: Batch): void {
    this.credit--;
    this.from = Math.max(this.from ?? 0, batch.index + 1);
    if (batch.events.length > 0 || this.#wantsProgress()) {
      const value = batch.events.length > 0 ? batch : { events: batch.events, index: this.from - 1 };
      const reader = this.#takeReader();
      if (reader === undefined) this.#batches.push(value);
      else reader.resolve({ done: false, value });
      if (this.#options.progressIntervalMs !== undefined) this.#sinceYieldMs = stopwatch();
    }
    this.#replenish();
  }

  fail(error: unknown): void {
    this.#end({ error });
  }

  #start(): void {
    const { signal } = this.#options;
    if (signal?.aborted === true) return this.abort();
    this.state = 'active';
    this.#sinceYieldMs = stopwatch();
    this.#owner.changed(this);
  }

  get signal(): AbortSignal | undefined {
    return this.#options.signal ?? undefined;
  }

  abort(): void {
    this.#batches = [];
    this.fail(this.#options.signal?.reason);
  }

  #wantsProgress(): boolean {
    const { progressIntervalMs: wanted } = this.#options;
    if (wanted === undefined) return false;
    return wanted <= longestProgressMs || this.#sinceYieldMs() >= wanted;
  }

  /** Credit is returned in halves of the window, which saves messages. */
  #replenish(): void {
    if (this.state === 'active' && this.room >= clientWindows.batches / 2) this.#owner.changed(this);
  }

  #takeReader(): Reader | undefined {
    if (this.#readers.length > 0) this.#owner.keepAlive.release();
    return this.#readers.shift();
  }

  #end(failure: { readonly error: unknown } | null): void {
    if (this.state === 'ended') return;
    this.state = 'ended';
    this.#owner.ended(this);
    if (failure !== null && this.#readers.length > 0) this.#takeReader()?.reject(failure.error);
    else this.#failure = failure;
    while (this.#readers.length > 0) this.#takeReader()?.resolve(done);
  }
}
