import type { RaftEvent, RaftEvents, RaftEventType } from '../api/events.js';
import type { Observer } from '../api/observer.js';
import { isPromiseLike } from '../callbacks/promise-like.js';
import { guardCallback } from '../contracts/guard-callback.js';
import type { Logger } from '../contracts/logger.js';
import { plainCopy } from '../contracts/plain-copy.js';

type Listener = (event: RaftEvent) => unknown;

/** A listener for events of one type. */
export type EventListener<T extends RaftEventType> = (event: Extract<RaftEvent, { readonly type: T }>) => unknown;

/** Calls listeners in registration order. An error in one is logged and has no other effect. */
export class Emitter {
  /** Each listener maps to whether it is called only once. */
  private readonly listeners = new Map<RaftEventType, Map<Listener, boolean>>();
  private readonly streams = new Set<EventStream>();
  private closed = false;

  constructor(
    private readonly nodeId: string,
    private readonly clusterId: string,
    private readonly wallNow: () => number,
    private readonly logger: Logger,
    private readonly observers: { readonly current: Observer | null },
  ) {}

  on<T extends RaftEventType>(type: T, listener: EventListener<T>, once = false): void {
    let listeners = this.listeners.get(type);
    if (listeners === undefined) {
      listeners = new Map();
      this.listeners.set(type, listeners);
    }
    // The cast is safe: the listener is only called with events of its type.
    const known = listener as Listener;
    listeners.set(known, once && listeners.get(known) !== false);
  }

  off<T extends RaftEventType>(type: T, listener: EventListener<T>): void {
    this.listeners.get(type)?.delete(listener as Listener);
    if (this.listenerCount(type) === 0) this.listeners.delete(type);
  }

  /** The types that have listeners; null while a stream receives all events. */
  get wanted(): readonly RaftEventType[] | null {
    return this.streams.size > 0 ? null : [...this.listeners.keys()].filter((type) => this.listenerCount(type) > 0);
  }

  listenerCount(type: RaftEventType): number {
    return this.listeners.get(type)?.size ?? 0;
  }

  emit<T extends RaftEventType>(type: T, data: RaftEvents[T]): void {
    const listeners = this.listeners.get(type);
    const observer = this.observers.current;
    if (!listeners?.size && this.streams.size === 0 && observer?.happened === undefined) return;
    const { nodeId, clusterId } = this;
    // The cast is safe: the method's signature ensures that `data` matches `type`.
    const event = { type, nodeId, clusterId, timestamp: this.wallNow(), data } as RaftEvent;
    observer?.happened?.(copyOf(event));
    this.deliver(event);
  }

  /** Passes on a complete event, which may be another node's. */
  deliver(event: RaftEvent): void {
    const listeners = this.listeners.get(event.type);
    if (listeners !== undefined) this.callAll(listeners, event);
    for (const stream of this.streams) stream.push(copyOf(event));
  }

  /** Streams future events, except the types in `without`, until the iterator is returned or the node closes. */
  stream(without: readonly RaftEventType[] = []): AsyncIterableIterator<RaftEvent> {
    const stream: EventStream = new EventStream(without, () => this.streams.delete(stream));
    if (this.closed) stream.end();
    else this.streams.add(stream);
    return stream;
  }

  close(): void {
    this.closed = true;
    for (const stream of this.streams) stream.end();
    this.streams.clear();
  }

  private callAll(listeners: Map<Listener, boolean>, event: RaftEvent): void {
    // Iterate over a copy: a listener that registers itself again would otherwise be called forever.
    for (const [listener, once] of [...listeners]) {
      if (once) listeners.delete(listener);
      this.call(listener, event);
    }
  }

  private call(listener: Listener, event: RaftEvent): void {
    const failed = (error: unknown): void => {
      this.logger.error({ err: error, event: event.type }, 'an event listener failed');
    };
    guardCallback(() => listener(copyOf(event)), failed, isPromiseLike);
  }
}

/**
 * Each recipient may change its event. Those of the log come with every write, and have only numbers that the node
 * never reads back, so they are not copied.
 */
function copyOf(event: RaftEvent): RaftEvent {
  return event.type === 'log.appended' || event.type === 'log.committed' ? event : plainCopy(event);
}

/** Events buffered for a slow reader; beyond this, the oldest are dropped. */
const maxBuffered = 10_000;

class EventStream implements AsyncIterableIterator<RaftEvent> {
  private buffered: RaftEvent[] = [];
  private waiting: ((result: IteratorResult<RaftEvent>) => void)[] = [];
  private ended = false;

  constructor(
    private readonly without: readonly RaftEventType[],
    private readonly onReturn: () => void,
  ) {}

  push(event: RaftEvent): void {
    if (this.without.includes(event.type)) return;
    const next = this.waiting.shift();
    if (next !== undefined) next({ value: event, done: false });
    else if (this.buffered.push(event) > maxBuffered) this.buffered.shift();
  }

  end(): void {
    this.ended = true;
    for (const next of this.waiting) next({ value: undefined, done: true });
    this.waiting = [];
  }

  next(): Promise<IteratorResult<RaftEvent>> {
    const event = this.buffered.shift();
    if (event !== undefined) return Promise.resolve({ value: event, done: false });
    if (this.ended) return Promise.resolve({ value: undefined, done: true });
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  return(): Promise<IteratorResult<RaftEvent>> {
    this.onReturn();
    this.buffered = [];
    this.end();
    return Promise.resolve({ value: undefined, done: true });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}
