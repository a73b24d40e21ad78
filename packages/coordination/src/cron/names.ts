import { invalidArgument } from '@raft/base/helpers';
import type { Holdings } from '@raft/base/internal';
import type { Setup } from './setup.js';

/** For each node or connection, the complete prefixes of the schedules that it runs. */
const inUse = new WeakMap<Holdings, Set<string>>();

/**
 * Throws if this node or connection already runs the schedule: the two jobs would each get only some of its ticks.
 * Returns the function that frees the name, which may be called repeatedly.
 */
export function reserveName({ kv, name, prefix }: Setup): () => void {
  const prefixes = inUse.get(kv.holdings) ?? new Set();
  inUse.set(kv.holdings, prefixes);
  const key = kv.prefix + prefix;
  if (prefixes.has(key)) {
    throw invalidArgument(
      `this instance already runs a cron job named '${name}', and each tick would run only one of the two. Use another name, or stop the first`,
    );
  }
  prefixes.add(key);
  let isReserved = true;
  return () => {
    if (isReserved) prefixes.delete(key);
    isReserved = false;
  };
}
