import session, { type SessionData } from 'express-session';
import { expiryOf, Folder, type Kv, positive, type StoreOptions, storeRules } from './folder.js';

export interface SessionStoreOptions extends StoreOptions {
  /** For how long an unused session is kept if its cookie has no `maxAge` or `expires`. Default: a day. */
  readonly ttlMs?: number | undefined;
  /** A request that changes nothing extends its session only if the last write is this old. Default: every request does. */
  readonly touchAfterMs?: number | undefined;
}

interface Stored {
  readonly session: SessionData;
  readonly writtenAt: number;
}

type Callback<T> = (error: unknown, result?: T) => void;

const rules = storeRules.with({ call: 'RaftSessionStore', types: { ttlMs: positive, touchAfterMs: positive } });

/** A store for express-session. The default `prefix` is `sessions/`. */
export class RaftSessionStore extends session.Store {
  readonly #folder: Folder;
  readonly #ttlMs: number;
  readonly #touchAfterMs: number;

  constructor(kv: Kv, options?: SessionStoreOptions) {
    super();
    const { prefix, timeoutMs, ttlMs, touchAfterMs } = rules.check(options) ?? {};
    this.#folder = new Folder(kv, prefix ?? 'sessions/', timeoutMs);
    this.#ttlMs = ttlMs ?? 24 * 60 * 60_000;
    this.#touchAfterMs = touchAfterMs ?? 0;
  }

  get(id: string, callback: Callback<SessionData | null>): void {
    answer(callback, async () => {
      const stored = (await this.#folder.get(id))?.value as Stored | undefined;
      return stored === undefined || this.#hasExpired(stored) ? null : stored.session;
    });
  }

  set(id: string, data: SessionData, callback?: Callback<void>): void {
    answer(callback, () => this.#folder.set(id, this.#stored(data), this.#ttlOf(data)));
  }

  /** It neither brings back a session that another request has destroyed, nor undoes what one has saved. */
  override touch(id: string, { cookie }: SessionData, callback?: Callback<void>): void {
    answer(callback, async () => {
      const folder = this.#folder;
      const entry = await folder.get(id);
      if (entry === null) return;
      const { session: data, writtenAt } = entry.value as Stored;
      const ttlMs = this.#ttlOf({ cookie });
      // A session that is in use must not run out between two touches.
      if (Math.abs(folder.kv.clock.wallNow() - writtenAt) < Math.min(this.#touchAfterMs, ttlMs / 2)) return;
      const value = folder.wrap(id, this.#stored({ ...data, cookie }));
      await folder.kv.cas(folder.keyOf(id), { version: entry.version }, value, { ...folder.call, ...expiryOf(ttlMs) });
    });
  }

  destroy(id: string, callback?: Callback<void>): void {
    answer(callback, async () => void (await this.#folder.delete(id)));
  }

  /** By their ids. */
  override all(callback: Callback<Record<string, SessionData>>): void {
    answer(callback, async () => {
      const sessions: Record<string, SessionData> = Object.create(null);
      for await (const [id, stored] of this.#folder.entries()) {
        if (!this.#hasExpired(stored as Stored)) sessions[id] = (stored as Stored).session;
      }
      return sessions;
    });
  }

  override length(callback: Callback<number>): void {
    answer(callback, () => this.#folder.kv.count(this.#folder.prefix, this.#folder.call));
  }

  override clear(callback?: Callback<void>): void {
    answer(callback, () => this.#folder.clear());
  }

  /** As other stores do, it keeps what JSON keeps: a `Date` comes back as a string. */
  #stored(data: SessionData): Stored {
    return { session: JSON.parse(JSON.stringify(data)), writtenAt: this.#folder.kv.clock.wallNow() };
  }

  #ttlOf({ cookie }: Pick<SessionData, 'cookie'>): number {
    return cookie?.expires ? new Date(cookie.expires).getTime() - Date.now() : this.#ttlMs;
  }

  /** A key's time to live stands still while the cluster is down, but a cookie's does not. */
  #hasExpired({ session: data }: Stored): boolean {
    return this.#ttlOf(data) <= 0;
  }
}

/** The callback is called once and outside the promise, so that what it throws is not taken for an error of the store. */
function answer<T>(callback: Callback<T> | undefined, work: () => Promise<T>): void {
  const fail = callback ?? ((error: unknown) => process.emitWarning(`the session store failed: ${error}`));
  (async () => work())().then(
    (result) => callback && process.nextTick(callback, null, result),
    (error: unknown) => process.nextTick(fail, error),
  );
}
