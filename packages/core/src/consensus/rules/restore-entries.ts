import type { EntryBlock } from '@raft/base';
import type { LogPosition } from '../../log/terms.js';
import type { RaftState } from '../state/raft-state.js';
import { appendToLog } from './replication.js';

/**
 * Restores entries that were lost with a corrupt record. They come from a log that contains this node's last entry, so
 * they are identical to those it acknowledged (§5.3). `end` is where its log ended when they were requested.
 */
export function restoreEntries(replica: RaftState, end: LogPosition, blocks: readonly EntryBlock[]): void {
  const { log, installing } = replica;
  if (log.isWhole || installing !== null || log.lastIndex !== end.index || log.lastTerm !== end.term) return;
  for (const block of blocks) appendToLog(replica, block);
}
