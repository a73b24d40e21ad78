/**
 * Compares a member's address with `peers` and the registry. A copy of a member's data has the original's stored
 * addresses, so where these disagree, the original cluster may be running.
 */
import type { PeerAddress } from '@raft/base';
import { memberOf } from '../../../log/configuration.js';
import { isSamePlace } from '../../../log/places.js';
import type { Place, StatedAddress } from '../../loop/peer-payloads.js';
import type { Peer } from '../state/peer.js';
import type { PeerTable } from '../state/peer-table.js';

/** A peer ignores this address. */
export const nowhere: Place = Object.freeze({ address: '', port: 0 });

export function isAmong(place: Place, places: readonly (Place | null | undefined)[]): boolean {
  return places.some((one) => one != null && isSamePlace(one, place));
}

export function textOf({ address, port }: Place): string {
  return `${address}:${port}`;
}

export function configuredPlace({ node }: PeerTable, { id }: Peer): Place | undefined {
  return node.options.peers.find((peer) => peer.id === id);
}

export function listedPlaces(table: PeerTable, peer: Peer): Place[] {
  return [configuredPlace(table, peer), table.registry?.find(peer.id)].filter((place) => place !== undefined);
}

/** The addresses at which the members that dial this node follow the peer as their leader. */
export function followedPlaces(table: PeerTable, { id }: Peer): Place[] {
  return table.members.flatMap(({ report }) =>
    report === null || report.leader !== id || report.dials === null ? [] : (report.leaderAt ?? []),
  );
}

/** Whether `peers` or the registry speak against the member being at `place`. */
export function isContradicted(table: PeerTable, peer: Peer, place: Place): boolean {
  const { registry } = table;
  const listed = listedPlaces(table, peer);
  if (listed.length > 0) return !isAmong(place, listed);
  // A registry lists all nodes. One that is down says nothing, and must not keep a member from being found.
  return registry !== null && (registry.hasResponded ? registry.outage : registry.failure) === null;
}

/** Whether `peers` names other members, but not this one. */
export function isLeftOut(table: PeerTable, peer: Peer): boolean {
  const { options, replica } = table.node;
  if (table.registry !== null || configuredPlace(table, peer) !== undefined) return false;
  return options.peers.some(({ id }) => id !== replica.id && memberOf(replica.configuration, id));
}

/**
 * Whether the process at `place` may be told this node's address. An original that knew a copy's address would turn to
 * it while its own member is down. The leader must learn of a move, even if `peers` is wrong about it.
 */
export function mayTell(table: PeerTable, peer: Peer, place: Place): boolean {
  if (isAmong(place, followedPlaces(table, peer))) return true;
  return !isContradicted(table, peer, place) && !isLeftOut(table, peer);
}

/** What a probe of the peer says in place of this node's address; null if it may state the address. */
export function disguiseFor(table: PeerTable, peer: Peer): StatedAddress | null {
  if (peer.dialled === null || mayTell(table, peer, peer.dialled) || isNewLearner(table, peer)) return null;
  return isLeftOut(table, peer) ? { ...nowhere, peers: table.node.options.peers } : nowhere;
}

/**
 * The address that a probe states. The sender's `peers` counts only if it has another member at its stored address, which
 * a test system that was made from only some members has not. The sender cannot check that, because a test system stores
 * its own addresses once it has a leader.
 */
export function placeStatedIn({ node }: PeerTable, sender: string, stated: StatedAddress): Place {
  const { peers = [] } = stated;
  const isStored = (peer: PeerAddress): boolean => isAmong(peer, [memberOf(node.replica.configuration, peer.id)]);
  const isOurs = peers.some((peer) => peer.id !== sender && isStored(peer));
  const { address, port } = peers.find(({ id }) => isOurs && id === sender) ?? stated;
  return { address, port };
}

/**
 * A new member replays configurations from before its leader's move, and then needs the leader's address. An answer
 * alone is not enough, because a member that does not know this node's id yet also answers a copy.
 */
function isNewLearner({ node: { replica } }: PeerTable, { id, hasAnswered, unawareness }: Peer): boolean {
  const match = replica.leadership?.progress.get(id)?.match ?? Number.POSITIVE_INFINITY;
  return match < replica.log.configurationIndex && !replica.isVoter(id) && hasAnswered && unawareness === null;
}
