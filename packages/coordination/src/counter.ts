import type { ApplyOptions, ReadOptions } from '@raft/core';
import { type Kv, prefixOf } from './keys.js';

/** An integer that starts at 0. */
export interface Counter {
  /** Adds `by` (default 1), atomically and once, and returns the new value. */
  add(by?: number, options?: ApplyOptions): Promise<number>;
  get(options?: ReadOptions): Promise<number>;
  /** Sets it back to 0, and returns the value that it had. */
  reset(options?: ApplyOptions): Promise<number>;
}

export function counter(kv: Kv, name: string): Counter {
  const key = `${prefixOf('counter', name)}value`;
  return {
    add: async (by = 1, options = {}) =>
      (await kv.txn({ then: [{ type: 'increment', key, by }] }, options)).results[0].value,
    get: async (options) => Number((await kv.get(key, options))?.value ?? 0),
    async reset(options) {
      const { results } = await kv.txn(
        {
          then: [
            { type: 'get', key },
            { type: 'delete', key },
          ],
        },
        options,
      );
      return Number(results[0]?.value ?? 0);
    },
  };
}
