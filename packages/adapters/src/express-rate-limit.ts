import { RaftError } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { failureWarning, type WarnedWrite } from './failure-warning.js';
import { expiryOf, Folder, type Kv, type StoreOptions, storeRules } from './folder.js';

interface Hits {
  totalHits: number;
  resetTime: Date;
}

const rules = storeRules.with({
  call: 'RaftRateLimitStore',
});

/** The store that counts in each folder under the default prefix, by client. */
const defaultFolders = new WeakMap<Kv, Map<string, RaftRateLimitStore>>();

/**
 * A store for express-rate-limit. A client's window begins with its first request. The default `prefix` is `rate-limit/`. Limiters
 * with the same `windowMs` and `limit` each need their own.
 */
export class RaftRateLimitStore {
  readonly localKeys: boolean = false;
  /** express-rate-limit tells the stores of one request apart by it. */
  prefix: string;
  readonly #all: Folder;
  /** Few callers await the writes that lower a count. */
  readonly #lower: WarnedWrite;
  /** Whether the limiter calls `decrement` by itself, after a response. */
  #limiterRefunds = false;
  readonly #hasPrefix: boolean;
  /** express-rate-limit only logs an error of `init`, so each request throws it too. */
  #initError: RaftError | undefined;
  #window: { readonly folder: Folder; readonly ms: number } | undefined;

  constructor(kv: Kv, options?: StoreOptions) {
    const { prefix, timeoutMs } = rules.check(options) ?? {};
    this.prefix = prefix ?? 'rate-limit/';
    this.#hasPrefix = prefix !== undefined;
    this.#all = new Folder(kv, this.prefix, timeoutMs);
    this.#lower = failureWarning(kv, 'a rate limit count was not lowered, so it may stay until its window ends');
  }

  /** Each length of the window has its own counts, so that a shorter one does not inherit the expiry of a longer. */
  init(options: {
    readonly windowMs: number;
    readonly limit?: unknown;
    readonly skipFailedRequests?: boolean | undefined;
    readonly skipSuccessfulRequests?: boolean | undefined;
  }): void {
    const { windowMs, limit, skipFailedRequests, skipSuccessfulRequests } = options;
    if (skipFailedRequests || skipSuccessfulRequests) this.#limiterRefunds = true;
    const isByLimit = !this.#hasPrefix && typeof limit === 'number';
    const folder = this.#all.inner(isByLimit ? `${limit}-per-${windowMs}ms` : `${windowMs}ms`);
    if (!this.#hasPrefix) this.#reserve(folder);
    this.#window = { folder, ms: windowMs };
    this.prefix = folder.prefix;
  }

  #reserve({ kv, prefix }: Folder): void {
    const stores = defaultFolders.get(kv) ?? new Map<string, RaftRateLimitStore>();
    if ((stores.get(prefix) ?? this) !== this) {
      this.#initError = invalidArgument(
        "two limiters with the same windowMs and limit would share their counts. Give each RaftRateLimitStore a prefix, such as 'rate-limit/login/'",
      );
      throw this.#initError;
    }
    defaultFolders.set(kv, stores.set(prefix, this));
  }

  async increment(name: string): Promise<Hits> {
    const { kv, call, key, ms } = this.#placeOf(name);
    const count = { type: 'increment', key, ...expiryOf(ms) } as const;
    const { results } = await kv.txn({ then: [count, { type: 'timeToLive', prefix: key }] }, call);
    return hitsOf(kv, results[0].value, results[1]?.remainingMs ?? ms);
  }

  async get(name: string): Promise<Hits | undefined> {
    const { kv, call, key, ms } = this.#placeOf(name);
    const steps = [
      { type: 'get', key },
      { type: 'timeToLive', prefix: key },
    ] as const;
    const [entry, lease] = (await kv.txn({ then: steps }, call)).results;
    return entry === null ? undefined : hitsOf(kv, Number(entry.value), lease?.remainingMs ?? ms);
  }

  /** Never rejects if the limiter skips requests: up to 8.7.3 it does not catch the error, which would end the process. */
  decrement(name: string): Promise<void> {
    const lowered = this.#lower(async () => {
      const { kv, call, key } = this.#placeOf(name);
      await kv.txn({ if: [{ key, op: '>', value: 0 }], then: [{ type: 'increment', key, by: -1 }] }, call);
    });
    return this.#limiterRefunds ? lowered.catch(() => {}) : lowered;
  }

  resetKey(name: string): Promise<void> {
    return this.#lower(async () => {
      const { kv, call, key } = this.#placeOf(name);
      await kv.delete(key, call);
    });
  }

  resetAll(): Promise<void> {
    return this.#lower(() => (this.#window?.folder ?? this.#all).clear());
  }

  #placeOf(name: string): Pick<Folder, 'kv' | 'call'> & { readonly key: string; readonly ms: number } {
    if (this.#initError !== undefined) throw this.#initError;
    if (this.#window === undefined) throw new RaftError('RAFT_NOT_STARTED', 'first give the store to rateLimit()');
    const { folder, ms } = this.#window;
    return { kv: folder.kv, call: folder.call, key: folder.keyOf(String(name)), ms };
  }
}

function hitsOf({ clock }: Kv, totalHits: number, remainingMs: number): Hits {
  return { totalHits, resetTime: new Date(clock.wallNow() + remainingMs) };
}
