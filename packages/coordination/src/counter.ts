// biome-ignore-all lint/complexity/noArguments: rejects surplus arguments without declaring them.
import type { ApplyOptions, ReadOptions } from '@raft/base';
import { type Kv, prefixOf } from './keys.js';
import { checkKv } from './options.js';
import { rules } from './rules.js';

/** An integer that starts at 0. */
export interface Counter {
  /** Adds `by` (default 1), atomically and once, and returns the new value. */
  add(by?: number, options?: ApplyOptions): Promise<number>;
  get(options?: ReadOptions): Promise<number>;
  /** Sets the counter back to 0, and returns the value that it had. */
  reset(options?: ApplyOptions): Promise<number>;
}

export function counter(kv: Kv, name: string): Counter {
  checkKv(kv);
  rules.counter.check(arguments[2], arguments[3]);
  const key = `${prefixOf('counter', name)}value`;
  return {
    async add(by = 1, options = {}) {
      const call = rules.add.check(options, arguments[2]);
      return (await kv.txn({ then: [{ type: 'increment', key, by }] }, call)).results[0].value;
    },
    async get(options) {
      return Number((await kv.get(key, rules.get.check(options, arguments[1])))?.value ?? 0);
    },
    async reset(options) {
      const { results } = await kv.txn(
        {
          then: [
            { type: 'get', key },
            { type: 'delete', key },
          ],
        },
        rules.reset.check(options, arguments[1]),
      );
      return Number(results[0]?.value ?? 0);
    },
  };
}
