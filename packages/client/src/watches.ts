import type { RaftError, WatchOptions } from '@raft/base';
import type { NodeStatus } from '@raft/base/client-protocol';
import { onAbort } from '@raft/base/helpers';
import type { RequestChannel } from './channel.js';
import { type SizeLimits, tooLarge } from './errors.js';
import type { KeepAlive } from './keep-alive.js';
import { frameOverhead, type Link } from './link.js';
import { Watch, type WatchOwner } from './watch.js';

/** A watch without `from` that waits for the node's applied index. */
interface Start {
  readonly watch: Watch;
  /** The highest index seen when the watch was created. */
  readonly seen: number;
}

/** Keeps the watches of a client open on whichever node it is connected to. */
export class Watches implements WatchOwner {
  readonly keepAlive: KeepAlive;
  /** Each watch, with the function that stops listening to its signal. */
  readonly #active = new Map<Watch, () => void>();
  readonly #byId = new Map<number, Watch>();
  /** The watches that have something to send. */
  readonly #due = new Set<Watch>();
  #cancelled: number[] = [];
  #unasked: Start[] = [];
  /** The watches that wait for their start index, by the id of the `index` request. */
  readonly #asked = new Map<number, readonly Start[]>();
  #closedBy: RaftError | undefined;
  readonly #channel: RequestChannel;

  constructor(channel: RequestChannel) {
    this.#channel = channel;
    this.keepAlive = channel.keepAlive;
  }

  create(query: string, options: WatchOptions): Watch {
    const { seen, isConnected } = this.#channel;
    const watch = new Watch(this, query, options);
    watch.from = options.from ?? (isConnected ? null : seen + 1);
    if (watch.from === null) {
      this.#unasked.push({ watch, seen });
      this.#channel.wake();
    }
    return watch;
  }

  changed(watch: Watch): void {
    if (this.#closedBy !== undefined) return watch.fail(this.#closedBy);
    const stopListening = this.#active.get(watch) ?? onAbort(watch.signal, () => watch.abort());
    this.#active.set(watch, stopListening);
    this.#due.add(watch);
    this.#channel.wake();
  }

  ended(watch: Watch): void {
    this.#active.get(watch)?.();
    this.#active.delete(watch);
    this.#due.delete(watch);
    if (!this.#byId.delete(watch.id)) return;
    this.#cancelled.push(watch.id);
    this.#channel.wake();
  }

  get(id: number): Watch | undefined {
    return this.#byId.get(id);
  }

  /** Must precede the commands that are sent with it, so that a new watch starts before them. */
  send(link: Link, status: NodeStatus): void {
    if (this.#unasked.length > 0) {
      const id = this.#channel.nextId();
      this.#asked.set(id, this.#unasked);
      this.#unasked = [];
      link.write(`["index",${id}]`);
    }
    if (this.#cancelled.length > 0) for (const id of this.#cancelled.splice(0)) link.write(`["cancel",${id}]`);
    if (this.#due.size === 0) return;
    for (const watch of this.#due) {
      if (watch.from === null) continue;
      const { room: credit, from, progressIntervalMs } = watch;
      watch.credit += credit;
      if (watch.id !== 0) link.write(`["credit",${watch.id},${credit}]`);
      else {
        this.#open(watch, `${watch.query},${JSON.stringify({ from, progressIntervalMs, credit })}`, link, status);
      }
    }
    this.#due.clear();
  }

  /** The response to an `index` message. */
  started(id: number, index: number): void {
    this.#start(this.#asked.get(id) ?? [], index);
    this.#asked.delete(id);
  }

  /** The connection has ended. */
  rewind(): void {
    // Start from the index seen at creation. The next node's applied index could skip commands that were sent since.
    this.#start([...this.#asked.values(), this.#unasked].flat(), 0);
    this.#asked.clear();
    this.#unasked = [];
    this.#cancelled = [];
    this.#byId.clear();
    for (const watch of this.#active.keys()) {
      watch.id = watch.credit = 0;
      this.#due.add(watch);
    }
  }

  failAll(error: RaftError): void {
    for (const watch of this.#active.keys()) watch.fail(error);
  }

  close(reason: RaftError): void {
    this.#closedBy ??= reason;
    this.failAll(reason);
  }

  #open(watch: Watch, text: string, link: Link, limits: SizeLimits): void {
    const bytes = Buffer.byteLength(text) + 32;
    if (bytes + frameOverhead > limits.maxFrameBytes) return watch.fail(tooLarge(bytes + frameOverhead, limits));
    watch.id = this.#channel.nextId();
    this.#byId.set(watch.id, watch);
    link.write(`["watch",${watch.id},${text}]`, bytes);
  }

  #start(starts: readonly Start[], index: number): void {
    for (const { watch, seen } of starts) {
      watch.from = Math.max(index, seen) + 1;
      if (watch.state === 'active') this.changed(watch);
    }
  }
}
