import type { Leadership } from '../state/leader-state.js';
import type { RaftState } from '../state/raft-state.js';
import { quorumContact } from './check-quorum.js';
import { stepDown } from './roles.js';

/** A stall is reported after one maximum election timeout, and the leader steps down after this many. */
const stallTimeouts = 2;
/**
 * The time that a leader may go without committing doubles each time it steps down for that reason, at most this many
 * times. Otherwise a link that needs longer for one append would depose every leader.
 */
const maxDoublings = 6;

/**
 * A leader that gets heartbeat responses but cannot commit steps down; otherwise it would prevent the election of one
 * that can. Any progress of a lagging voter counts, in entries or in snapshot bytes. Missing heartbeat responses are
 * left to check-quorum.
 */
export function checkCommitStall(replica: RaftState, leadership: Leadership): void {
  const { commit, log, time, options } = replica;
  leadership.commitCheckAt = time.now + options.heartbeatIntervalMs;
  if (commit >= log.lastIndex) replica.commitStalls = 0;
  const mark = progressMark(replica, leadership);
  const hasQuorumContact = time.now - quorumContact(replica, leadership) < options.electionTimeoutMinMs;
  // If the commit waits for the leader's own disk, `checkDisk` decides.
  const waitsForOthers = replica.writes.durableIndex >= Math.max(commit + 1, leadership.firstIndex);
  if (!waitsForOthers || !hasQuorumContact) leadership.stall = null;
  else if (leadership.stall?.mark !== mark) leadership.stall = { mark, since: time.now };
  const sinceMs = stalledForMs(leadership, time.now);
  if (sinceMs < stallTimeouts * options.electionTimeoutMaxMs * 2 ** Math.min(replica.commitStalls, maxDoublings)) {
    return;
  }
  replica.commitStalls++;
  replica.emit({ type: 'commitStalled', sinceMs, index: commit + 1, peers: laggingVoters(replica, leadership) });
  stepDown(replica, 'it cannot commit');
  // This node has the longest log and would win again, so let the others campaign first.
  replica.electionDeadline += stallTimeouts * options.electionTimeoutMaxMs;
}

/** For how long the leader has had entries to commit without any progress; 0 when it has none. */
export function stalledForMs({ stall }: Leadership, now: number): number {
  return stall === null ? 0 : now - stall.since;
}

/** The other voters that lack the first uncommitted entry. */
export function laggingVoters(replica: RaftState, { progress }: Leadership): string[] {
  return replica.others().filter((id) => replica.isVoter(id) && (progress.get(id)?.match ?? 0) <= replica.commit);
}

/** A number that changes with any progress towards the next commit. */
function progressMark(replica: RaftState, leadership: Leadership): number {
  let mark = replica.commit;
  for (const id of laggingVoters(replica, leadership)) {
    const progress = leadership.progress.get(id);
    mark += (progress?.match ?? 0) + (progress?.snapshotOffset ?? 0);
  }
  return mark;
}
