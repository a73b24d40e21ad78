import type { BatchOp, KeyValue, RangeOptions, Storage, WriteOptions } from '@raft/base';
import type { StoreErrors } from './errors.js';

/** The operations of an open store. Unrelated to client sessions. An exception in a method rejects the call. */
export interface StorageSession {
  get(key: Uint8Array): Promise<Uint8Array | undefined>;
  batch(ops: readonly BatchOp[], sync: boolean): Promise<void>;
  getRange(start: Uint8Array, end: Uint8Array, options: RangeOptions): Promise<KeyValue[]>;
  close(): Promise<void>;
}

/**
 * Manages a store's open and closed states: runs `open` and `close` in call order, and rejects operations while closed.
 */
export abstract class SessionStorage<Open extends StorageSession> implements Storage {
  protected readonly errors: StoreErrors;
  /** Set while the store is open. */
  #session: Open | undefined;
  /** Identifies the latest call of `open`, until `close` is called. */
  #opening: symbol | undefined;
  /** Serializes opening and closing. Never rejects. */
  #transitions: Promise<unknown> = Promise.resolve();

  protected constructor(errors: StoreErrors) {
    this.errors = errors;
  }

  get name(): string {
    return this.errors.subject;
  }

  /** Opens the store, or throws and leaves nothing open. */
  protected abstract openSession(): Promise<Open>;

  /** `undefined` unless open. */
  protected get session(): Open | undefined {
    return this.#session;
  }

  open(): Promise<void> {
    return this.openSessionWith(() => this.openSession());
  }

  /** Like `open`, with a custom opener. */
  protected openSessionWith(make: () => Promise<Open>): Promise<void> {
    if (this.#opening !== undefined) return Promise.reject(this.errors.inUse());
    const opening = Symbol('open');
    this.#opening = opening;
    return this.#next(() => this.#open(opening, make));
  }

  /** Rejects new operations from this call on. */
  close(): Promise<void> {
    this.#opening = undefined;
    const current = this.#session;
    this.#session = undefined;
    return this.#next(() => this.#close(current));
  }

  get(key: Uint8Array): Promise<Uint8Array | undefined> {
    return this.whileOpen((session) => session.get(key));
  }

  set(key: Uint8Array, value: Uint8Array, options?: WriteOptions): Promise<void> {
    return this.batch([{ type: 'set', key, value }], options);
  }

  delete(key: Uint8Array, options?: WriteOptions): Promise<void> {
    return this.batch([{ type: 'delete', key }], options);
  }

  batch(ops: readonly BatchOp[], { sync = false }: WriteOptions = {}): Promise<void> {
    return this.whileOpen((session) => session.batch(ops, sync));
  }

  getRange(start: Uint8Array, end: Uint8Array, options: RangeOptions = {}): Promise<KeyValue[]> {
    return this.whileOpen((session) => session.getRange(start, end, options));
  }

  protected whileOpen<T>(operation: (session: Open) => Promise<T>): Promise<T> {
    try {
      if (this.#session === undefined || this.#opening === undefined) {
        throw this.errors.refused('not open. Call open() first');
      }
      return operation(this.#session);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  async #open(opening: symbol, make: () => Promise<Open>): Promise<void> {
    try {
      this.#session = await make();
    } catch (error) {
      if (this.#opening === opening) this.#opening = undefined;
      throw this.errors.openFailed(error);
    }
  }

  async #close(current: Open | undefined): Promise<void> {
    // If `close` was called during `open`, the session was set after that call.
    const session = current ?? this.#session;
    this.#session = undefined;
    await session?.close();
  }

  #next(transition: () => Promise<void>): Promise<void> {
    const done = this.#transitions.then(transition);
    this.#transitions = Promise.allSettled([done]);
    return done;
  }
}
