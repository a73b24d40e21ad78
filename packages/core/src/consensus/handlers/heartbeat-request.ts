import type { HeartbeatRequest } from '../../contracts/messages.js';
import { commitTo } from '../rules/commit.js';
import { onLeaderMessage } from '../rules/leader-contact.js';
import type { RaftState } from '../state/raft-state.js';

/**
 * A heartbeat's commit index never exceeds what this node has acknowledged, but a restart may have lost those entries
 * and restored older ones. So it is used only if it points at an entry of the leader's term; appends cover the other
 * cases.
 */
export function handleHeartbeatRequest(replica: RaftState, from: string, message: HeartbeatRequest): void {
  onLeaderMessage(replica, from);
  const commit = Math.min(message.commit, replica.log.lastIndex);
  if (replica.installing === null && replica.log.matches(commit, message.term)) commitTo(replica, commit);
  const { term, round } = message;
  const { leaderStickinessMs, promisedStickinessMs } = replica.options;
  const stickinessMs = message.waivesLease === true ? 0 : Math.min(leaderStickinessMs, promisedStickinessMs);
  replica.promisedUntil = Math.max(replica.promisedUntil, replica.time.now + stickinessMs);
  replica.writes.afterHardState(from, { type: 'heartbeatResponse', term, round, stickinessMs });
}
