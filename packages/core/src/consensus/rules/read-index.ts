import type { Leadership } from '../state/leader-state.js';
import { quorumValue } from '../state/quorum.js';
import type { RaftState } from '../state/raft-state.js';
import type { Reader } from '../state/read-queue.js';
import { broadcastHeartbeat, heartbeatVoters } from './heartbeats.js';

/**
 * Whether this leader and `sender` are a quorum. A request of the current term then confirms the leadership as a heartbeat
 * round would: neither had voted in a later term when the read began. See docs/internals/failover.md.
 */
export function isConfirmedBy({ leadership, commit, configuration, id }: RaftState, sender: string): boolean {
  if (leadership === null || commit < leadership.firstIndex) return false;
  return quorumValue(configuration, (voter) => Number(voter === id || voter === sender)) === 1;
}

/** Requests a read index: the leader queues an unconfirmed request, and other nodes forward it to the leader. */
export function requestRead(replica: RaftState, reader: Reader, isConfirmed = false): void {
  const { leadership, leader, term } = replica;
  if (reader.from !== null) leadership?.commitNotice.expedite();
  if (isConfirmed) respondToRead(replica, reader, replica.commit);
  else if (leadership !== null) leadership.reads.add(reader);
  else if (reader.from === null && leader !== null) {
    replica.send(leader, { type: 'readIndexRequest', term, id: reader.id });
  } else respondToRead(replica, reader, null);
}

export function respondToRead(replica: RaftState, reader: Reader, index: number | null): void {
  if (reader.from === null) replica.outbox.reads.push({ id: reader.id, index });
  else {
    const { term } = replica;
    replica.send(reader.from, { type: 'readIndexResponse', term, id: reader.id, index: index ?? 0 });
  }
}

/**
 * Responds to the reads whose round is confirmed, and starts a round for the waiting ones. Reads wait until an entry of
 * the leader's term is committed, because only then is its commit index current (thesis 6.4).
 */
export function advanceReads(replica: RaftState, leadership: Leadership): void {
  if (!leadership.reads.pending) return;
  confirmReads(replica, leadership);
  if (replica.commit < leadership.firstIndex || !leadership.reads.wantsRound(replica.time.now)) return;
  // Without learners, a round for reads can replace the next periodic one.
  const hasLearners = replica.configuration.learners.length > 0;
  if (hasLearners || leadership.reads.hasRoundInFlight) heartbeatVoters(replica, leadership);
  else broadcastHeartbeat(replica, leadership);
  confirmReads(replica, leadership);
}

function confirmReads(replica: RaftState, leadership: Leadership): void {
  const roundOf = (id: string): number =>
    id === replica.id ? leadership.round : (leadership.progress.get(id)?.round ?? 0);
  for (const batch of leadership.reads.confirmed(replica.configuration, roundOf)) {
    for (const reader of batch.readers) respondToRead(replica, reader, batch.index);
  }
}

/** Fails all pending reads when leadership ends. */
export function abandonReads(replica: RaftState): void {
  for (const reader of replica.leadership?.reads.abandon() ?? []) respondToRead(replica, reader, null);
}
