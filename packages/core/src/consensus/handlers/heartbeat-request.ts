import type { HeartbeatRequest } from '@raft/base';
import { commitTo } from '../rules/commit.js';
import { onLeaderMessage } from '../rules/leader-contact.js';
import type { RaftState } from '../state/raft-state.js';

/**
 * Handles a heartbeat, and uses its commit index only if that points at an entry of the leader's term.
 *
 * The leader never sends a commit index above what this node has acknowledged. But a restart may have lost those
 * entries and brought back older ones at the same indexes, which must not be committed. In that case the node learns
 * the commit index from an append, which checks that the logs match.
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
