import { RaftError } from '../../contracts/errors.js';
import type { Storage } from '../../contracts/storage.js';
import { foundedKey } from '../../disk/keys.js';
import type { StoredState } from '../../disk/load.js';
import { readWhole } from '../../disk/record.js';

/**
 * The last entry that is still what it was, after a recovery or a restore: a state machine that is durable by itself may
 * have applied others since. Undefined after any other end; null when it cannot be read.
 */
export function lastBeforeRecovery(storage: Storage): Promise<number | null | undefined> {
  return readWhole<number>(storage, foundedKey);
}

/** Up to which entry the state machine, which has applied `kept`, keeps what belongs to this log: 0 when it is to be given all. */
export function keptOf(kept: number, last: number | null, { snapshot }: Pick<StoredState, 'snapshot'>): number {
  // The log goes on from it, and it takes the place of whatever the state machine has.
  if (snapshot !== null) return 0;
  if (last !== null && kept <= last) return kept;
  const what = `the state machine has applied ${kept} entries, but the log has different entries from entry ${(last ?? 0) + 1} on`;
  const next = "Move the state machine's own data aside and start again: it is rebuilt from the log";
  throw new RaftError('RAFT_LOG_INCONSISTENT', `${what}. ${next}`, { details: { kept, last } });
}
