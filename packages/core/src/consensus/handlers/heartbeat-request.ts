import type { HeartbeatRequest } from '../../contracts/messages.js';
import { commitTo } from '../rules/commit.js';
import { onLeaderMessage } from '../rules/leader-contact.js';
import type { RaftState } from '../state/raft-state.js';

/**
 * The leader is alive. Its commit index is never past what this node has acknowledged, but a restart may have lost that
 * and brought back older entries. So it counts only at an entry of the leader's own term; appends carry the rest.
 */
export function handleHeartbeatRequest(replica: RaftState, from: string, message: HeartbeatRequest): void {
  onLeaderMessage(replica, from);
  const commit = Math.min(message.commit, replica.log.lastIndex);
  if (replica.installing === null && replica.log.matches(commit, message.term)) commitTo(replica, commit);
  const { term, round } = message;
  const { leaderStickinessMs, promisedStickinessMs } = replica.options;
  const stickinessMs = Math.min(leaderStickinessMs, promisedStickinessMs);
  replica.writes.afterHardState(from, { type: 'heartbeatResponse', term, round, stickinessMs });
}
