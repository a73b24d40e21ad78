/** How a contender waits for its turn in a line. See `line.ts`. */

import { RaftError } from '@raft/base';
import type { KvEntry, KvEvent, KvKeys } from '@raft/kv';
import type { Kv } from '../keys.js';
import { nextEvent } from '../waiting.js';

/** A contender's key in its line. */
export interface Waiter {
  readonly prefix: string;
  readonly permits: number;
  readonly key: string;
  /** The revision at which it has joined. */
  readonly enteredAt: number;
}

/**
 * Waits until fewer than `permits` contenders are ahead of `key`, and returns the revision at which this was seen.
 * Watches only the nearest predecessors, so that a release wakes few waiters.
 */
export async function waitForTurn(
  kv: Kv,
  { prefix, permits, key, enteredAt }: Waiter,
  nearest: readonly KvEntry<unknown>[],
  signal: AbortSignal,
): Promise<number> {
  const end = `${key}\0`;
  let ahead = nearest;
  let revision = enteredAt;
  while (ahead.length >= permits) {
    const start = ahead.at(-1)!.key;
    revision = await nextChange(kv, { start, end }, revision, signal);
    const range = { prefix, end, reverse: true, limit: permits + 1 };
    const [own, ...others] = (await kv.range(range, { consistency: 'local', minIndex: revision, signal })).entries;
    if (own?.key !== key) throw removed(key);
    ahead = others;
  }
  return revision;
}

/**
 * The same for many permits, where listing the predecessors at every release would cost the square of that number. It
 * counts them again only after so many have left that its turn can have come. Only that count admits it.
 */
export async function waitForPermit(
  kv: Kv,
  { prefix, permits, key, enteredAt }: Waiter,
  predecessors: number,
  signal: AbortSignal,
): Promise<number> {
  const earlier = { prefix, end: key };
  let ahead = predecessors;
  let revision = enteredAt;
  const current = () => ({ consistency: 'local', minIndex: revision, signal }) as const;
  while (ahead >= permits) {
    let start = prefix;
    let watched = ahead;
    if (ahead > 2 * permits) {
      // Far back, it watches only the nearest. There are some spare ones, so that a waiter who gives up causes no new list.
      const { entries } = await kv.range({ ...earlier, reverse: true, limit: Math.ceil(permits * 1.125) }, current());
      if (entries.length >= permits) [start, watched] = [entries.at(-1)!.key, entries.length];
    }
    let mustLeave = watched - permits + 1;
    const isDue = (event: KvEvent<unknown>): boolean => event.key === key || --mustLeave <= 0;
    revision = await nextChange(kv, { start, end: `${key}\0` }, revision, signal, isDue);
    const [count, own] = await Promise.all([kv.count(earlier, current()), kv.get(key, current())]);
    if (own === null) throw removed(key);
    ahead = count;
  }
  return revision;
}

/**
 * Waits until these keys change after `revision`, and returns a revision that includes the change. May wake spuriously.
 */
export function nextChange(
  kv: Kv,
  keys: KvKeys,
  revision: number,
  signal: AbortSignal,
  matches?: (event: KvEvent<unknown>) => boolean,
): Promise<number> {
  return nextEvent(kv, { ...keys, from: revision + 1, signal }, matches).catch((error: unknown) => {
    // A watch that resumes on another node may find its position compacted. That must not cost the place in the line.
    if (RaftError.from(error).code !== 'RAFT_COMPACTED' || signal.aborted) throw error;
    return kv.revision({ signal });
  });
}

export function removed(key: string): RaftError {
  const message = `${key} was removed: its lease has expired or was revoked. Stop the work that it protects`;
  return new RaftError('RAFT_LEASE_EXPIRED', message, { details: { key } });
}
