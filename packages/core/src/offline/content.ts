import type { Storage } from '@raft/base';
import { logEnd, logStart, snapshotKey, unstartedKey } from '../disk/keys.js';

/** `unstarted`: the result of a restore or recovery, on which no node has run yet. */
export type Content = 'nothing' | 'unstarted' | 'member';

/** The empty file that `raft restore` and `raft recover` leave in a data directory. Unlike the store, it needs no lock. */
export const restoreMarker = 'raft.restored';

/** What an open storage holds. It decodes no value, so an encrypted store needs no key. */
export async function contentOf(storage: Storage): Promise<Content> {
  if ((await storage.get(unstartedKey)) !== undefined) return 'unstarted';
  const entries = await storage.getRange(logStart, logEnd, { limit: 1 });
  return entries.length > 0 || (await storage.get(snapshotKey)) !== undefined ? 'member' : 'nothing';
}
