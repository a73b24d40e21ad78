import type { FormationMessage, FormationProposal } from '../../contracts/messages.js';
import type { PeerAddress } from '../../contracts/transport.js';

/*
 * Founding proposals are ordered by their ids, so that nodes can leave one that cannot come about for a later one:
 *
 * 1. A node goes on to ever higher proposals. It keeps the highest, durably, before it tells anybody.
 * 2. A proposal founds a cluster once *all* of its members have accepted it, its proposer last.
 * 3. Who has accepted a proposal goes beyond it only after another of its members has.
 *
 * So a proposal that one of its members went beyond is never founded: the first to do so cannot have accepted it, by
 * rule 3, and never will, by rule 1. And two proposals with a member in common are never both founded: that member went
 * beyond the lower one.
 */

/** What a node starts with. */
export const nothingPromised: FormationProposal = Object.freeze({ id: '', members: [] });

/** The last promise of a node that asks to be added to a cluster: it never founds one. Its id is higher than any other. */
export const foundsNothing: FormationProposal = Object.freeze({ id: 'never', members: [] });

const idPattern = /^([0-9a-f]{8})\./;

/** An id that is higher than `highest`, and than those of the same round only by chance: no two are equal. */
export function idAfter(highest: string, incarnation: string): string {
  const round = Number.parseInt(idPattern.exec(highest)?.[1] ?? '0', 16) + 1;
  return `${round.toString(16).padStart(8, '0')}.${incarnation}`;
}

/** The higher of two ids. One that is no proposal's does not count. */
export function higherId(known: string, heard: string): string {
  return idPattern.test(heard) && heard > known ? heard : known;
}

/** The lowest id among the founding members. */
export function proposerOf(members: readonly PeerAddress[]): string | undefined {
  return members.map(({ id }) => id).sort()[0];
}

export function hasAccepted({ members }: FormationProposal): boolean {
  return members.length > 0;
}

/** Whether `accepted` can never be founded, by what one of its members says. */
export function isLost(
  accepted: FormationProposal,
  from: { readonly id: string; readonly incarnation: string },
  { state, proposal }: Pick<FormationMessage, 'state' | 'proposal'>,
): boolean {
  if (proposal === null) return false;
  const isMember = accepted.members.some(({ id, incarnation }) => id === from.id && incarnation === from.incarnation);
  // Who belongs to another cluster goes no further, whichever proposal was the higher one.
  return isMember && (state === 'formed' ? proposal.id !== accepted.id : proposal.id > accepted.id);
}
