/**
 * Infers the past of a schedule that an earlier release ran, since that release stores neither its expression nor gaps.
 */
import { RaftError, type ReadOptions } from '@raft/base';
import type { KvEntry } from '@raft/kv';
import type { Schedule } from '../calendar/schedule.js';
import type { Gap } from '../cron/gaps.js';
import type { Stored } from '../cron/stored.js';
import type { Kv } from '../keys.js';

/** Ticks that are overdue by at most this long are assumed to have been missed during the upgrade. */
const deployMs = 3_600_000;
const maxClaimsSearched = 16;

/** Reads the previous version of `entry`. Undefined if there was none, or the map's history no longer has it. */
async function previous(kv: Kv, entry: KvEntry<unknown>, read: ReadOptions): Promise<KvEntry<number> | undefined> {
  try {
    const found = await kv.get(entry.key, { ...read, revision: entry.version - 1 });
    return typeof found?.value === 'number' ? { ...found, value: found.value } : undefined;
  } catch (error) {
    if (RaftError.from(error).code === 'RAFT_COMPACTED') return undefined;
    throw error;
  }
}

/** Whether the ticks of `schedule` since the last claim were missed, and do not just result from a new expression. */
export async function wereMissed(
  kv: Kv,
  stored: Stored,
  schedule: Schedule,
  now: number,
  read: ReadOptions,
): Promise<boolean> {
  const claimed = stored.number('tick')!;
  const first = schedule.after(claimed);
  if (first > now) return true;
  if (Date.parse(stored.run('last')?.tick ?? '') === claimed) {
    if (!schedule.has(claimed)) return false;
    const earlier = (await previous(kv, stored.entries.tick!, read))?.value;
    if (earlier !== undefined && schedule.has(earlier)) {
      if (schedule.after(earlier) === claimed) return true;
      if (schedule.list(earlier, 2, claimed).length > 1) return false;
    }
  }
  return now - first <= deployMs || schedule.after(first) > now;
}

/** Searches the map's history for the two consecutive claims around `now`. Claims from before a restore are ignored. */
export async function gapInHistory(
  kv: Kv,
  stored: Stored,
  now: number,
  { restoredRevision, ...read }: ReadOptions & { readonly restoredRevision: number },
): Promise<Gap | undefined> {
  let later = stored.entries.tick as KvEntry<number>;
  for (let searched = 0; searched < maxClaimsSearched; searched++) {
    const earlier = await previous(kv, later, read);
    if (earlier === undefined || earlier.version < restoredRevision) return undefined;
    if (earlier.value <= now) return { after: earlier.value, before: later.value };
    later = earlier;
  }
  return undefined;
}
