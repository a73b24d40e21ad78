/**
 * Compares a member's address with `peers` and the registry. A copy of a member's data has the original's stored
 * addresses, so where these disagree, the original cluster may be running.
 */
import { isSamePlace } from '../../../log/places.js';
import type { Place } from '../../loop/peer-payloads.js';
import type { Peer } from '../state/peer.js';
import type { PeerTable } from '../state/peer-table.js';

/** A peer ignores this address. */
export const nowhere: Place = Object.freeze({ address: '', port: 0 });

export function isAmong(place: Place, places: readonly (Place | null | undefined)[]): boolean {
  return places.some((one) => one != null && isSamePlace(one, place));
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
