import { invariant } from '../../util/invariant.js';
import type { RaftState } from '../state/raft-state.js';

/** Checks what must hold between any two inputs. The invariants of a single step stand at that step. */
export function checkInvariants({ log, writes, leadership, term }: RaftState): void {
  const { start, lastIndex, lastTerm } = log;
  const covered = log.snapshot?.index ?? 0;
  invariant(start.index <= covered, 'log start ≤ snapshot index', start.index, covered);
  invariant(writes.durableIndex <= lastIndex, 'durable index ≤ last index', writes.durableIndex, lastIndex);
  if (leadership === null) return;
  invariant(lastTerm === term, "a leader's log ends in its term", lastTerm, term);
  for (const { match, next } of leadership.progress.values()) {
    invariant(match < next, 'match < next', match, next);
    invariant(next <= lastIndex + 1, 'next ≤ last index + 1', next, lastIndex);
  }
}
