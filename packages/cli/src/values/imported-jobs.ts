/** The keys of queues mean something only together, and by the clock of their own cluster. This fits them to another. */
import { isJobId, queueKeyOf } from '@raft/kv/internal';
import type { MapUse } from '../map.js';
import type { Pair } from './export-file.js';

/** These expire, like the keys that an export leaves out. */
const expiring: readonly unknown[] = ['results', 'waiters', 'window'];

export const isExpiringQueueKey = (key: string): boolean => expiring.includes(queueKeyOf(key)?.folder);

/** Groups the keys that must be written in one transaction. A delayed job without its options would run at once. */
export function unitsOf(pairs: readonly Pair[]): Pair[][] {
  const units = new Map<unknown, Pair[]>();
  const settings: Pair[][] = [];
  for (const pair of pairs) {
    const parts = queueKeyOf(pair.key);
    const id = isJobId(parts?.name) ? parts.prefix + parts.name : pair;
    // A paused queue must be paused before it has jobs.
    if (parts?.folder === 'settings') settings.push([pair]);
    else units.set(id, [...(units.get(id) ?? []), pair]);
  }
  return [...settings, ...units.values()];
}

/** Gives delayed jobs the due times that their dates have in this cluster. */
export async function withOwnDueTimes({ kv, call }: MapUse, pairs: readonly Pair[]): Promise<readonly Pair[]> {
  if (!pairs.some(isDelayed) || (await kv.commands.version(call)) < 4) return pairs;
  const now = Date.now();
  // The cluster's time is known only at an entry. This one comes after `now`, so no job becomes due early.
  await kv.txn({ then: [] }, call);
  const { value: time } = await kv.commands.readQueue<number>({ read: 'time' }, call);
  return pairs.map((pair) => {
    if (!isDelayed(pair)) return pair;
    const meta = pair.value as { readonly dueAt: number };
    return { ...pair, value: { ...meta, due: Math.ceil(time + Math.max(0, meta.dueAt - now)) } };
  });
}

function isDelayed({ key, value }: Pair): boolean {
  return queueKeyOf(key)?.folder === 'meta' && typeof Object(value).dueAt === 'number';
}
