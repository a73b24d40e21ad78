import { setImmediate as nextTurn } from 'node:timers/promises';
import { type EtcdEvent, type EtcdKeys, scopeOf, type WatchScope } from '@raft/kv/etcd';
import type { Backend } from '../backend.js';
import type { Call } from '../grpc/call.js';
import type { WatchCreateRequest } from '../protocol/messages.js';
import { eventOf } from '../protocol/responses.js';
import type { Feed, FeedUser, Subscriber } from './feed.js';

/** A response ends with the revision that brings it to about this size: well below the 4 MiB that clients accept by default. */
const responseBytes = 512 * 1024;
const Filter = { noPut: 0, noDelete: 1 } as const;

/** What a watcher needs of its stream. */
export interface WatchOutput extends FeedUser {
  readonly backend: Backend;
  readonly feed: Feed;
  readonly call: Call;
  send(revision: number, response: object): void;
}

/** One watch. It is either live, and given its events by the feed, or it reads them from the history as fast as its client does. */
export class Watcher implements Subscriber {
  readonly scope: WatchScope;
  #state: 'behind' | 'live' | 'ended' = 'behind';
  #hasSentEvents = false;

  constructor(
    private readonly output: WatchOutput,
    private readonly id: string,
    private readonly keys: EtcdKeys,
    private readonly request: Pick<WatchCreateRequest, 'filters' | 'prev_kv' | 'fragment' | 'progress_notify'>,
    /** No event below this revision is left to send. */
    private next: number,
  ) {
    this.scope = scopeOf(keys);
  }

  /** Whether it has sent everything up to the feed's revision, and starts no later. */
  get isCurrent(): boolean {
    return this.#state === 'live' && this.next <= this.output.feed.revision + 1;
  }

  get hasEnded(): boolean {
    return this.#state === 'ended';
  }

  start(): void {
    this.#catchUp().catch((error: unknown) => this.output.failed(error));
  }

  end(): void {
    this.#leaveFeed('ended');
  }

  deliver(events: readonly EtcdEvent[]): void {
    if (this.#state !== 'live') return;
    this.#send(events);
    if (this.output.call.isCongested) this.skipped(this.output.feed.revision);
  }

  skipped(revision: number): void {
    this.next = Math.max(this.next, revision + 1);
    this.#leaveFeed('behind');
    this.start();
  }

  /** Reports the revision, if it was asked for and nothing was sent since the last call. */
  notifyIfIdle(): void {
    if (this.request.progress_notify && this.isCurrent && !this.#hasSentEvents) {
      this.output.send(this.output.feed.revision, { watch_id: this.id });
    }
    this.#hasSentEvents = false;
  }

  #leaveFeed(state: 'behind' | 'ended'): void {
    if (this.#state === 'live') this.output.feed.subscribers.delete(this);
    this.#state = state;
  }

  async #catchUp(): Promise<void> {
    const { backend, feed, call } = this.output;
    for (await call.drained(); !this.hasEnded && this.next <= feed.revision; await call.drained()) {
      const page = await backend.read({ op: 'events', ...this.keys, from: this.next }, 'local');
      if (this.hasEnded || !call.isOpen) return;
      if (this.next < page.oldest) {
        this.end();
        this.output.send(0, { watch_id: this.id, canceled: true, compact_revision: page.oldest });
        return this.output.advanced();
      }
      this.#send(page.events);
      this.next = Math.max(this.next, page.through + 1);
      if (page.through < page.revision) await nextTurn();
    }
    if (this.hasEnded) return;
    this.#state = 'live';
    feed.subscribers.add(this);
    this.output.advanced();
  }

  /** A response's revision is that of its last event, because some clients resume after it. */
  #send(all: readonly EtcdEvent[]): void {
    const { filters, prev_kv, fragment } = this.request;
    const wanted = all.filter(
      ({ revision, pair }) => revision >= this.next && !filters.includes(pair ? Filter.noPut : Filter.noDelete),
    );
    let events: object[] = [];
    let bytes = 0;
    for (const [i, event] of wanted.entries()) {
      const { key, revision, pair, previous } = event;
      events.push(eventOf(event, prev_kv));
      bytes += 2 * key.length + (pair?.text.length ?? 0) + (prev_kv ? (previous?.text.length ?? 0) : 0) + 50;
      const following = wanted[i + 1];
      const continues = following?.revision === revision;
      if (following !== undefined && (bytes < responseBytes || (continues && !fragment))) continue;
      this.output.send(revision, { watch_id: this.id, events, fragment: continues });
      this.#hasSentEvents = true;
      this.next = revision + 1;
      events = [];
      bytes = 0;
    }
  }
}
