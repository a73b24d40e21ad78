import type { Leadership } from '../state/leader-state.js';
import type { RaftState } from '../state/raft-state.js';
import { mayCampaign, startElection } from './election.js';
import { stepDown } from './roles.js';

/** `noneHeard`: there are other voters, but none has had recent contact. */
export type TransferRejection = 'notLeader' | 'notVoter' | 'inProgress' | 'noOther' | 'noneHeard';

export type TransferOutcome =
  | { readonly accepted: true; readonly target: string }
  | { readonly accepted: false; readonly reason: TransferRejection };

/** A second request for the same target joins the transfer in progress. */
export function beginTransfer(replica: RaftState, wanted: string | null): TransferOutcome {
  const { leadership, time, options } = replica;
  const outcome = checkTransfer(replica, wanted);
  if (leadership !== null && outcome.accepted && outcome.target !== replica.id) {
    leadership.transfer ??= { target: outcome.target, deadline: time.now + options.electionTimeoutMaxMs, sent: false };
  }
  return outcome;
}

/** The outcome that `beginTransfer` would have now. Changes nothing. */
export function checkTransfer(replica: RaftState, wanted: string | null): TransferOutcome {
  const { leadership } = replica;
  if (leadership === null) return { accepted: false, reason: 'notLeader' };
  const target = wanted ?? leadership.transfer?.target ?? furthestVoter(replica, leadership);
  if (target === null) {
    const isAlone = !replica.others().some((id) => replica.configuration.voters.includes(id));
    return { accepted: false, reason: isAlone ? 'noOther' : 'noneHeard' };
  }
  if (!replica.configuration.voters.includes(target)) return { accepted: false, reason: 'notVoter' };
  if (leadership.transfer !== null && leadership.transfer.target !== target) {
    return { accepted: false, reason: 'inProgress' };
  }
  return { accepted: true, target };
}

/**
 * The responsive voter with the highest match index, which makes the fastest transfer. Ties go to the next id after
 * this node's, so that successive transfers rotate through all voters.
 */
function furthestVoter(replica: RaftState, leadership: Leadership): string | null {
  let best: string | null = null;
  let bestMatch = -1;
  const since = replica.time.now - replica.options.electionTimeoutMinMs;
  const ids = [...leadership.progress.keys()].sort();
  const next = ids.filter((id) => id > replica.id);
  for (const id of [...next, ...ids.slice(0, ids.length - next.length)]) {
    const { match: actual, lastContact } = leadership.progress.get(id)!;
    const match = replica.avoidedLeaders.includes(id) ? Math.min(actual, 1) : actual;
    if (!replica.configuration.voters.includes(id) || lastContact < since || match <= bestMatch) continue;
    best = id;
    bestMatch = match;
  }
  return best;
}

/** Sends TimeoutNow once the target has the complete log. Aborts if it is no longer a voter or the deadline passes. */
export function advanceTransfer(replica: RaftState, leadership: Leadership): void {
  const { transfer } = leadership;
  if (transfer === null) return;
  const isVoter = replica.configuration.voters.includes(transfer.target);
  if (!isVoter || replica.time.now >= transfer.deadline) {
    leadership.transfer = null;
    replica.emit({ type: 'transferFailed', target: transfer.target, reason: isVoter ? 'timeout' : 'notVoter' });
    if (transfer.sent && mayCampaign(replica)) campaignInNewTerm(replica);
    return;
  }
  if (transfer.sent || leadership.progress.get(transfer.target)?.match !== replica.log.lastIndex) return;
  leadership.transfer = { ...transfer, sent: true };
  leadership.timeoutNowSent = true;
  replica.send(transfer.target, { type: 'timeoutNowRequest', term: replica.term });
}

/**
 * Starts a new election after a failed leadership transfer. The TimeoutNow message may still arrive and elect its
 * target, so this leader can hold no lease until a new term invalidates it. The election is marked as a transfer, so
 * that followers vote although they have just heard from a leader.
 */
function campaignInNewTerm(replica: RaftState): void {
  stepDown(replica, 'leadership transfer failed: campaigning in a new term');
  startElection(replica, { transfer: true, startedAt: replica.time.now });
}

/** Campaigns after a TimeoutNow, once this node's state is durable. */
export function campaignIfAsked(replica: RaftState): void {
  if (!replica.askedToCampaign || !replica.writes.allDurable) return;
  replica.askedToCampaign = false;
  if (replica.role !== 'follower' || !mayCampaign(replica)) return;
  startElection(replica, { transfer: true, startedAt: replica.time.now });
}
