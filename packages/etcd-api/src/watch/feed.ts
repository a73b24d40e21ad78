import { RaftError, type WatchBatch } from '@raft/core';
import { type EtcdEvent, WatchIndex, type WatchScope } from '@raft/kv/etcd';
import type { Backend } from '../backend.js';

export interface Subscriber {
  readonly scope: WatchScope;
  /** Whole revisions, in order. */
  deliver(events: readonly EtcdEvent[]): void;
  /** The feed has skipped the revisions after `revision`. */
  skipped(revision: number): void;
}

export interface FeedUser {
  advanced(): void;
  failed(error: unknown): void;
}

/**
 * The node's changes, read once for all watchers, for as long as a watch stream is open.
 *
 * Invariant: every subscriber has been given its events up to `revision`, so a progress notification cannot overtake one.
 */
export class Feed {
  revision = 0;
  readonly subscribers = new WatchIndex<Subscriber>();
  readonly #users = new Set<FeedUser>();
  #run: { readonly stop: AbortController; readonly started: Promise<number> } | undefined;

  constructor(private readonly backend: Backend) {}

  async join(user: FeedUser): Promise<void> {
    this.#users.add(user);
    if (this.#run === undefined) {
      const stop = new AbortController();
      this.#run = { stop, started: this.#skipAhead(stop.signal) };
      this.#follow(this.#run.started, stop.signal).catch((error: unknown) => {
        if (!stop.signal.aborted) for (const one of [...this.#users]) one.failed(error);
      });
    }
    await this.#run.started;
  }

  leave(user: FeedUser): void {
    if (!this.#users.delete(user) || this.#users.size > 0) return;
    this.#run?.stop.abort();
    this.#run = undefined;
  }

  /** Moves to the node's current revision, and returns its log index. */
  async #skipAhead(signal: AbortSignal): Promise<number> {
    const { revision, index } = await this.backend.position();
    signal.throwIfAborted();
    const reached = this.revision;
    this.revision = revision;
    for (const subscriber of this.subscribers.all()) subscriber.skipped(reached);
    return index;
  }

  async #follow(started: Promise<number>, signal: AbortSignal): Promise<void> {
    for (let index = await started; ; index = await this.#skipAhead(signal)) {
      try {
        for await (const batch of this.backend.node.watch<EtcdEvent>({ type: 'etcd' }, { from: index + 1, signal })) {
          signal.throwIfAborted();
          this.#publish(batch);
        }
      } catch (error) {
        // As after a snapshot from the leader. Each watcher finds out for itself whether the history serves it.
        if (!(error instanceof RaftError && error.code === 'RAFT_COMPACTED')) throw error;
      }
    }
  }

  #publish({ events }: WatchBatch<EtcdEvent>): void {
    const bySubscriber = new Map<Subscriber, EtcdEvent[]>();
    for (const event of events) {
      this.revision = event.revision;
      this.subscribers.forEachOf(event.key, (subscriber) => {
        if (bySubscriber.get(subscriber)?.push(event) === undefined) bySubscriber.set(subscriber, [event]);
      });
    }
    for (const [subscriber, own] of bySubscriber) subscriber.deliver(own);
    for (const user of this.#users) user.advanced();
  }
}
