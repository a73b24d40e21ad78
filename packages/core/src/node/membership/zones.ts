import { votesInZoneOf, type Zones } from '@raft/base/internal';
import { majority } from '../../consensus/state/quorum.js';

/** What the members, this node included, have said about themselves. */
export interface MemberFacts extends Zones {
  /** Whether the member has said anything yet. */
  isIntroduced(id: string): boolean;
  /** How long the member's process has run; 0 while it is unreachable. */
  uptimeMsOf(id: string): number;
  /** The part of that time since the member was last out of this node's reach. */
  steadyMsOf(id: string): number;
  yieldsLeadership(id: string): boolean;
  isDiskLow(id: string): boolean;
}

const minuteMs = 60_000;
const maxDoublings = 4;

/** A process that has run for less than a minute may belong to a release that crashes. */
export function isProven(id: string, facts: MemberFacts): boolean {
  return facts.uptimeMsOf(id) >= minuteMs;
}

/**
 * Whether the member has run, and been reachable without a break, for a minute. Only such a member takes a vote or the
 * leadership from one that works. `doublings` lengthens the minute, so that a member that keeps failing gets few chances.
 */
export function isSettled(id: string, facts: MemberFacts, doublings: number): boolean {
  return facts.steadyMsOf(id) >= minuteMs * 2 ** Math.min(doublings, maxDoublings);
}

/** The learners whose zones have the fewest of `voters`, in the given order. If none has a zone, that is all of them. */
export function neediest(learners: readonly string[], voters: readonly string[], zones: Zones): string[] {
  const votes = learners.map((id) => votesInZoneOf(id, voters, zones));
  const fewest = Math.min(...votes);
  return learners.filter((_, i) => votes[i] === fewest);
}

/**
 * The best of `learners` for a vacant vote: those whose zones have the fewest of the `working` voters. If the proven
 * members need learners to keep a majority of the `size` votes, only proven learners are considered.
 */
export function bestForVacancy(
  learners: readonly string[],
  working: readonly string[],
  size: number,
  facts: MemberFacts,
): readonly string[] {
  if (learners.every((id) => facts.zoneOf(id) === undefined)) return learners;
  const proven = learners.filter((id) => isProven(id, facts));
  const lacking = majority(size) - working.filter((id) => isProven(id, facts)).length;
  return neediest(lacking > 0 && proven.length >= lacking ? proven : learners, working, facts);
}
