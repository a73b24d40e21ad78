import { EventEmitter } from 'node:events';
import { inWaves } from '@raft/kv/internal';
import { Folder, type Kv, type StoreOptions, storeRules } from './folder.js';

const rules = storeRules.with({
  call: 'KeyvRaft',
  requests: [{ names: /^(ttl|namespace)$/, advice: 'give it to Keyv' }],
});

/** A store for Keyv, and so for cache-manager. The default `prefix` is `keyv/`. */
export class KeyvRaft extends EventEmitter {
  /** Keyv 5 offers `iterator` only for the dialects that it knows. It has no other effect. */
  opts: Record<string, unknown> = { dialect: 'etcd' };
  /** Set by Keyv. */
  namespace: string | undefined = undefined;
  readonly #all: Folder;

  constructor(kv: Kv, options?: StoreOptions) {
    super();
    const { prefix, timeoutMs } = rules.check(options) ?? {};
    this.#all = new Folder(kv, prefix ?? 'keyv/', timeoutMs);
  }

  get #folder(): Folder {
    return this.#all.inner(this.namespace ?? '');
  }

  /** Keyv 5 takes a failed read for a miss and tells nobody, so the error is also emitted, and Keyv passes that on. */
  async get<Value>(key: string): Promise<Value | undefined> {
    try {
      return (await this.#folder.get(key))?.value as Value | undefined;
    } catch (error) {
      if (this.listenerCount('error') > 0) this.emit('error', error);
      throw error;
    }
  }

  async getMany<Value>(keys: string[]): Promise<(Value | undefined)[]> {
    return each(keys, (key) => this.get<Value>(key));
  }

  async has(key: string): Promise<boolean> {
    return (await this.#folder.get(key)) !== null;
  }

  async hasMany(keys: string[]): Promise<boolean[]> {
    return each(keys, (key) => this.has(key));
  }

  async set(key: string, value: unknown, ttl?: number): Promise<boolean> {
    await this.#folder.set(key, value as object, ttl || undefined);
    return true;
  }

  /** Keyv 5 declares no result, but passes this one on to its caller: whether each entry was stored. */
  async setMany(entries: { key: string; value: unknown; ttl?: number | undefined }[]): Promise<never> {
    return (await each(entries, ({ key, value, ttl }) => this.set(key, value, ttl))) as never;
  }

  async delete(key: string): Promise<boolean> {
    return this.#folder.delete(key);
  }

  /** Returns whether all of them existed. */
  async deleteMany(keys: string[]): Promise<boolean> {
    return (await each(keys, (key) => this.delete(key))).every(Boolean);
  }

  /** Deletes the keys of this namespace only. */
  async clear(): Promise<void> {
    await this.#folder.clear();
  }

  iterator<Value>(namespace: string | undefined = this.namespace): AsyncGenerator<[string, Awaited<Value>], void> {
    return this.#all.inner(namespace ?? '').entries() as AsyncGenerator<[string, Awaited<Value>], void>;
  }
}

function each<T, R>(items: readonly T[], call: (item: T) => Promise<R>): Promise<R[]> {
  return inWaves(items, (wave) => Promise.all(wave.map(call)));
}
