import type { FormationMessage, FormationProposal, PeerAddress } from '@raft/base';

/**
 * Bootstrap proposals are ordered by id, so that nodes can abandon one that cannot succeed for a later one:
 *
 * 1. A node only moves to higher proposals. It persists the highest before it tells any peer.
 * 2. A proposal bootstraps a cluster once *all* of its members have accepted it, its proposer last.
 * 3. A node that has accepted a proposal moves past it only after another of its members has.
 *
 * So a proposal that one of its members moved past never succeeds: the first to do so cannot have accepted it, by rule 3,
 * and never will, by rule 1. And two proposals with a member in common never both succeed: that member moved past the
 * lower one.
 */

/** The initial value of a node's highest proposal: lower than any real proposal. */
export const nothingPromised: FormationProposal = Object.freeze({ id: '', members: [] });

/**
 * The highest proposal of a node that requests to join a cluster: it will never bootstrap one. Its id is higher than
 * any other.
 */
export const neverBootstraps: FormationProposal = Object.freeze({ id: 'never', members: [] });

const idPattern = /^([0-9a-f]{8})\./;

/** A unique id in the round after that of `highest`. Ids of one round are ordered arbitrarily. */
export function idAfter(highest: string, incarnation: string): string {
  const round = Number.parseInt(idPattern.exec(highest)?.[1] ?? '0', 16) + 1;
  return `${round.toString(16).padStart(8, '0')}.${incarnation}`;
}

/** The higher of two proposal ids. `heard` comes from a peer, and is ignored if it is malformed. */
export function higherId(known: string, heard: string): string {
  return idPattern.test(heard) && heard > known ? heard : known;
}

/** The lowest id among the initial members. */
export function proposerOf(members: readonly PeerAddress[]): string | undefined {
  return members.map(({ id }) => id).sort()[0];
}

export function hasAccepted({ members }: FormationProposal): boolean {
  return members.length > 0;
}

/**
 * Whether a peer's message proves that the bootstrap proposal `accepted` can never succeed, because the peer is one of
 * its members and has moved on to another proposal.
 */
export function isLost(
  accepted: FormationProposal,
  from: { readonly id: string; readonly incarnation: string },
  { state, proposal }: Pick<FormationMessage, 'state' | 'proposal'>,
): boolean {
  if (proposal === null) return false;
  const isMember = accepted.members.some(({ id, incarnation }) => id === from.id && incarnation === from.incarnation);
  // A node that has formed a cluster from another proposal will never accept this proposal, whichever id is higher.
  return isMember && (state === 'formed' ? proposal.id !== accepted.id : proposal.id > accepted.id);
}
