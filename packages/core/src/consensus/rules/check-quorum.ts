import type { Leadership } from '../state/leader-state.js';
import { quorumValue } from '../state/quorum.js';
import type { RaftState } from '../state/raft-state.js';
import { stepDown } from './roles.js';

/** A leader that has lost contact with a quorum steps down (check-quorum, thesis 6.2). */
export function checkQuorum(replica: RaftState, leadership: Leadership): void {
  const { now } = replica.time;
  if (!replica.options.checkQuorum || now < leadership.quorumDeadline) return;
  leadership.quorumDeadline = quorumContact(replica, leadership) + replica.options.electionTimeoutMaxMs;
  if (now >= leadership.quorumDeadline) stepDown(replica, 'lost contact with a quorum');
}

/** The time of the last contact with a quorum. */
export function quorumContact(replica: RaftState, leadership: Leadership): number {
  return quorumValue(replica.configuration, (id) =>
    id === replica.id ? replica.time.now : (leadership.progress.get(id)?.lastContact ?? 0),
  );
}
