import type { EntryBlock } from '../../contracts/entry-block.js';
import type { LogPosition } from '../../log/terms.js';
import type { RaftState } from '../state/raft-state.js';
import { appendToLog } from './replication.js';

/**
 * Takes back entries that were lost with a damaged record. They are those of a log that holds the last entry this node had,
 * so they are the very ones it had promised to keep (§5.3). `end` is where its log ended when they were asked for.
 */
export function restoreEntries(replica: RaftState, end: LogPosition, blocks: readonly EntryBlock[]): void {
  const { log, installing } = replica;
  if (log.isWhole || installing !== null || log.lastIndex !== end.index || log.lastTerm !== end.term) return;
  for (const block of blocks) appendToLog(replica, block);
}
