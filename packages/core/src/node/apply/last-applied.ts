import { RaftError, type Storage } from '@raft/base';
import { isCheckpoint } from '../../disk/checkpoint.js';
import { inheritedEndKey } from '../../disk/keys.js';
import type { StoredState } from '../../disk/load.js';
import { readRecord } from '../../disk/record.js';

/**
 * After a recovery or restore, the last entry inherited from the old cluster. A persistent state machine may have
 * applied later ones. Undefined at any other start; null if the record is unreadable.
 */
export function lastBeforeRecovery(storage: Storage): Promise<number | null | undefined> {
  return readRecord<number>(storage, inheritedEndKey);
}

/** How much of the state machine's `lastApplied` is valid for this log; 0 if its state must be rebuilt. */
export function validLastApplied(
  kept: number,
  last: number | null,
  { snapshot }: Pick<StoredState, 'snapshot'>,
): number {
  // The log continues from the snapshot, which replaces the state machine's state.
  if (snapshot !== null && !isCheckpoint(snapshot)) return 0;
  if (last !== null && kept <= last) return kept;
  const what = `the state machine has applied ${kept} entries, but the log has different entries from entry ${(last ?? 0) + 1} on`;
  const next = isCheckpoint(snapshot)
    ? 'Keep its database, which is newer than the log. Recover another member, or let a new cluster adopt that database: see docs/guides/database.md'
    : "Move the state machine's own data aside and start again: it is rebuilt from the log";
  throw new RaftError('RAFT_LOG_INCONSISTENT', `${what}. ${next}`, { details: { kept, last } });
}
