import { type Clock, RaftError } from '@raft/base';
import { Backoff } from '@raft/base/helpers';
import type { KvEvent, KvPage, KvRange } from '../../types.js';
import { fromWire } from '../bytes.js';
import { type KvNode, query } from '../node.js';
import { pagesOf } from '../pages.js';
import { Contents } from './contents.js';

export interface FeedOptions<V> {
  readonly node: KvNode;
  readonly clock: Clock;
  readonly prefix: string;
  readonly maxBytes: number;
  readonly progressIntervalMs: number;
  /** The options of each read. Aborting the signal also ends the feed. */
  readonly call: { readonly signal: AbortSignal; readonly timeoutMs?: number };
  /** Called when the feed has reached a new revision. `events` is empty if no mirrored key has changed. */
  advanced(events: readonly KvEvent<V>[]): void;
  /** Called when listing or watching the keys has failed, and so has the immediate retry. The feed keeps trying. */
  failed(error: RaftError): void;
}

const maxListings = 5;

/** Keeps the contents of a mirror current: lists the keys, watches them, and lists them again after a gap. */
export class Feed<V> {
  contents: Contents<V>;
  revision = 0;
  readonly #backoff: Backoff;
  readonly #options: FeedOptions<V>;
  /** The highest revision that a caller of `sync` has waited for. */
  #wanted = 0;
  #failures = 0;
  /**
   * Lets `hurryTo` cut the current wait short: it ends the retry delay, or closes the watch. Undefined while the watch
   * is one that was opened to report its progress at once.
   */
  #interrupt: (() => void) | undefined;

  constructor(options: FeedOptions<V>) {
    this.#options = options;
    this.#backoff = new Backoff(options.clock, { firstMs: 50, maxMs: 10_000 });
    this.contents = new Contents(options.maxBytes);
  }

  /** Replaces the contents. A compaction between two pages makes it start again. */
  async load(): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#list();
      } catch (error) {
        if (attempt === maxListings || RaftError.from(error).code !== 'RAFT_COMPACTED') throw error;
      }
    }
  }

  /** Follows the cluster after the first `load`, until the signal aborts or the node stops. */
  async run(): Promise<void> {
    const { node, call, failed } = this.#options;
    for (let needsLoad = false; !call.signal.aborted;) {
      try {
        if (needsLoad) await this.load();
        needsLoad = false;
        await this.#watch();
      } catch (thrown) {
        const error = RaftError.from(thrown);
        needsLoad ||= error.code === 'RAFT_COMPACTED' || error.code === 'RAFT_LIMIT_EXCEEDED';
        if (this.#failures++ === 0) continue;
        if (call.signal.aborted || node.holdings?.stopping.aborted === true) return;
        failed(error);
        await this.#pause();
      }
    }
  }

  /**
   * Advances to `revision`, which the node has applied, without delay. If the prefix is idle, only a progress report
   * can tell that no change is missing, so the watch is replaced by one that reports at once.
   */
  hurryTo(revision: number): void {
    this.#wanted = Math.max(this.#wanted, revision);
    if (revision > this.revision) this.#interrupt?.();
  }

  async #list(): Promise<void> {
    const { node, prefix, maxBytes, call, advanced } = this.#options;
    const earlier = this.contents;
    const contents = new Contents<V>(maxBytes);
    let at: { readonly revision: number } | undefined;
    const read = async (range: KvRange): Promise<KvPage<V>> => {
      const { value, index } = await query<KvPage<V>>(node, { ...range, ...at }, call);
      at ??= { revision: index };
      return value;
    };
    for await (const { entries } of pagesOf({ type: 'range', prefix, limit: 1_000 }, read)) {
      contents.apply(entries.map((entry) => ({ ...fromWire(entry), type: 'put' })));
    }
    call.signal.throwIfAborted();
    this.contents = contents;
    this.revision = at!.revision;
    advanced([...contents.changesSince(earlier, this.revision)]);
  }

  async #watch(): Promise<void> {
    const { node, prefix, call, advanced } = this.#options;
    const { signal } = call;
    const hurries = this.#wanted > this.revision;
    const progressIntervalMs = hurries ? 1 : this.#options.progressIntervalMs;
    const from = this.revision + 1;
    const batches = node.watch!<KvEvent<V>>({ prefix }, { from, progressIntervalMs, signal });
    this.#interrupt = hurries ? undefined : () => void batches.return(undefined);
    for await (const batch of batches) {
      signal.throwIfAborted();
      const events = batch.events.map(fromWire);
      this.contents.apply(events);
      this.revision = batch.index;
      this.#failures = 0;
      this.#backoff.reset();
      advanced(events);
      // Reopen the watch: only its first progress report needs no timer, and a test cluster's timers do not run by
      // themselves.
      if (hurries && this.revision >= from) return;
    }
  }

  async #pause(): Promise<void> {
    const { node, clock, call } = this.#options;
    const ending = AbortSignal.any([call.signal, node.holdings?.stopping ?? call.signal]);
    if (ending.aborted) return;
    await new Promise<void>((resolve) => {
      const finish = (): void => {
        timer.cancel();
        ending.removeEventListener('abort', finish);
        resolve();
      };
      const timer = clock.setTimer(finish, this.#backoff.nextMs());
      ending.addEventListener('abort', finish);
      this.#interrupt = finish;
    });
  }
}
