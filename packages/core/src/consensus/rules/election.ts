import { electionResult } from '../state/quorum.js';
import type { RaftState } from '../state/raft-state.js';
import { allowForSyncs, backOff } from './election-backoff.js';
import { precedesOwnData } from './incarnation-check.js';
import { isJumping } from './index-jump.js';
import { becomeFollower, becomeLeader } from './roles.js';

/** The election timeout has passed without a leader. */
export function campaignTimedOut(replica: RaftState): void {
  if (replica.fastFailover !== null && replica.campaign?.votes.size === 1) {
    // No voter has responded to the early pre-vote, so the network may be down and the leader alive. Repeating the
    // pre-vote would depose that leader if the links between its followers return first.
    replica.fastFailover = null;
    replica.resetElectionDeadline(replica.leaderHeardAt);
    return;
  }
  if (replica.role === 'candidate') replica.emit({ type: 'electionFailed', term: replica.term });
  const startedAt = replica.campaign?.startedAt ?? replica.time.now;
  replica.resetElectionDeadline();
  if (!replica.admitted || replica.repairing || isJumping(replica)) {
    replica.electionDeadline = replica.time.now + replica.options.heartbeatIntervalMs;
    return;
  }
  if (replica.time.now < replica.stickyUntil) {
    // This node has promised its last leader to support no election before `stickyUntil`, and that includes its own.
    replica.electionDeadline = replica.stickyUntil;
    return;
  }
  const { leader, fastFailover } = replica;
  if (fastFailover === null) replica.emit({ type: 'electionTimeout' });
  else if (leader !== null) replica.emit({ type: 'leaderDown', leader });
  replica.setLeader(null);
  if (!mayCampaign(replica)) return;
  if (!replica.writes.allDurable) {
    // A candidate's state must be durable first; check again soon.
    replica.electionDeadline = replica.time.now + replica.options.heartbeatIntervalMs;
    return;
  }
  if (replica.options.preVote) askForPreVotes(replica, startedAt);
  else startElection(replica, { transfer: false, startedAt });
}

/**
 * Whether this node may campaign. Its log must be complete, and it must be a voter in its latest configuration.
 * Exception: if the configuration that removes it is uncommitted, it may be needed to finish that change (thesis
 * 4.2.2).
 */
export function mayCampaign(replica: RaftState): boolean {
  const { log, commit } = replica;
  if (!log.isWhole || precedesOwnData(replica)) return false;
  if (replica.installing !== null && !isLastResort(replica)) return false;
  if (replica.isVoter(replica.id)) return true;
  if (log.configurationIndex <= commit) return false;
  const before = log.configurationAt(log.configurationIndex - 1).configuration;
  return before.voters.includes(replica.id) || (before.oldVoters?.includes(replica.id) ?? false);
}

/**
 * Whether a node that is restoring a snapshot should campaign anyway, because there has long been no leader. It cannot
 * apply entries yet, so another node would be a better leader. But if it has acknowledged entries that the others lack,
 * only it can win.
 */
function isLastResort({ time, leaderHeardAt, options }: RaftState): boolean {
  return time.now - leaderHeardAt >= 10 * options.electionTimeoutMaxMs;
}

function askForPreVotes(replica: RaftState, startedAt: number): void {
  replica.setRole('follower', 'election timed out');
  replica.campaign = { preVote: true, transfer: false, startedAt, votes: new Map() };
  replica.campaign.votes.set(replica.id, true);
  const { lastIndex, lastTerm } = replica.log;
  for (const id of voters(replica)) {
    const term = replica.term + 1;
    replica.send(id, { type: 'voteRequest', term, preVote: true, transfer: false, lastIndex, lastTerm });
  }
  settleElection(replica);
}

/**
 * Campaigns in the next term. The requests and this node's own vote wait until term, vote and log are durable: a
 * candidate that loses entries in a crash must not be elected by votes granted to its longer log.
 */
export function startElection(
  replica: RaftState,
  { transfer, startedAt }: { readonly transfer: boolean; readonly startedAt: number },
): void {
  const cause = replica.fastFailover === null ? 'election timed out' : 'the leader seems to be down';
  replica.setLeader(null);
  replica.setHardState(replica.term + 1, replica.id);
  replica.setRole('candidate', transfer ? 'asked by the leader' : cause);
  replica.campaign = { preVote: false, transfer, startedAt, votedAt: replica.time.now, votes: new Map() };
  replica.resetElectionDeadline();
  backOff(replica);
  const { term } = replica;
  const { lastIndex, lastTerm } = replica.log;
  for (const id of voters(replica)) {
    replica.writes.afterAll(id, { type: 'voteRequest', term, preVote: false, transfer, lastIndex, lastTerm });
  }
}

/** Called after each write. A candidate's own vote counts once all its writes are durable. */
export function countOwnVote(replica: RaftState): void {
  const { campaign } = replica;
  if (campaign === null || campaign.preVote || !replica.writes.allDurable || campaign.votes.has(replica.id)) return;
  campaign.votes.set(replica.id, true);
  allowForSyncs(replica, campaign);
  settleElection(replica);
}

/** Acts on the election result, if the votes so far decide it. */
export function settleElection(replica: RaftState): void {
  const campaign = replica.campaign!;
  const result = electionResult(replica.configuration, campaign.votes);
  if (result === 'pending') return;
  if (result === 'lost') {
    if (!campaign.preVote) replica.emit({ type: 'electionFailed', term: replica.term });
    becomeFollower(replica, replica.term, null, 'lost the election');
    if (!campaign.preVote) backOff(replica);
    return;
  }
  if (campaign.preVote) {
    startElection(replica, { transfer: false, startedAt: campaign.startedAt });
    return;
  }
  let votesReceived = 0;
  for (const [id, granted] of campaign.votes) if (granted && replica.isVoter(id)) votesReceived++;
  becomeLeader(replica);
  replica.emit({
    type: 'elected',
    term: replica.term,
    votesReceived,
    votesTotal: new Set([...replica.configuration.voters, ...(replica.configuration.oldVoters ?? [])]).size,
    electionDurationMs: replica.time.now - campaign.startedAt,
  });
}

function voters(replica: RaftState): string[] {
  return replica.others().filter((id) => replica.isVoter(id));
}
