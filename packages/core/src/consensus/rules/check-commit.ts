import type { Leadership } from '../state/leader-state.js';
import type { RaftState } from '../state/raft-state.js';
import { quorumContact } from './check-quorum.js';
import { stepDown } from './roles.js';

/** A stall is reported after one maximal election timeout, and ends the leadership after this many. */
const patience = 2;
/** The patience doubles this often at most, so that a link too slow for one append does not unseat leaders for ever. */
const maxDoublings = 6;

/**
 * A leader whose heartbeats are answered but whose entries do not commit steps down: otherwise it would keep the others
 * from electing one that can write. Any progress of a voter that the commit waits for, in entries or in snapshot bytes,
 * counts. Without answers to heartbeats it is a matter for check-quorum.
 */
export function checkCommit(replica: RaftState, leadership: Leadership): void {
  const { commit, log, time, options } = replica;
  leadership.commitCheckAt = time.now + options.heartbeatIntervalMs;
  if (commit >= log.lastIndex) replica.commitStalls = 0;
  const mark = progressMark(replica, leadership);
  const isHeard = time.now - quorumContact(replica, leadership) < options.electionTimeoutMinMs;
  // While its own disk is what the commit waits for, `checkDisk` decides.
  const waitsForOthers = replica.writes.durableIndex >= Math.max(commit + 1, leadership.firstIndex);
  if (!waitsForOthers || !isHeard) leadership.stall = null;
  else if (leadership.stall?.mark !== mark) leadership.stall = { mark, since: time.now };
  const sinceMs = stalledForMs(leadership, time.now);
  if (sinceMs < patience * options.electionTimeoutMaxMs * 2 ** Math.min(replica.commitStalls, maxDoublings)) return;
  replica.commitStalls++;
  replica.emit({ type: 'commitStalled', sinceMs, index: commit + 1, peers: laggingVoters(replica, leadership) });
  stepDown(replica, 'it cannot commit');
  // Its log is the longest, so it would win again: the others get the first turn.
  replica.electionDeadline += patience * options.electionTimeoutMaxMs;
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
