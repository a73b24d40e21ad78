import { RaftError } from '@raft/base';
import type { RaftState } from '../state/raft-state.js';

/**
 * Every leader has every committed entry (§5.4), unless acknowledged writes were lost, as `syncWrites: false` allows. A
 * node that has committed an entry that the leader lacks must stop, because its state machine cannot undo it.
 *
 * `term` is the term of the leader's entry at `index`.
 */
export function assertLeaderCompleteness({ log, commit }: RaftState, index: number, term: number): void {
  if (index > commit || index === 0) return;
  const own = log.termAt(index);
  // For a compacted entry, only an upper bound of its term is known.
  if (own === undefined ? term <= log.start.term : own === term) return;
  const what = `entry ${index} was committed here, but the leader has a different entry of term ${term} at that index`;
  const why = 'a majority has lost acknowledged writes, as a power cut with syncWrites off can cause';
  const next =
    'Copy the data directory of this node elsewhere, because it may have the last copy of those writes. Then restart the node; if it stops again, move its data directory aside and run replaceNode() for it';
  throw new RaftError('RAFT_LOG_INCONSISTENT', `${what}: ${why}. ${next}`, { details: { index, term } });
}
