/**
 * Chooses where each peer is dialled. A member is dialled at its stored address first. If it is unreachable there, the
 * addresses from the registry, `peers`, its followers and itself are tried in rotation.
 */
import type { PeerAddress } from '@raft/base';
import type { PeerIdentity } from '../../../consensus/state/peer-identity.js';
import { memberOf } from '../../../log/configuration.js';
import { isAddress, isDialable } from '../../../log/member-checks.js';
import { isSamePlace } from '../../../log/places.js';
import { isLoopback } from '../../../util/loopback.js';
import type { Place } from '../../loop/peer-payloads.js';
import type { Peer } from '../state/peer.js';
import type { PeerTable } from '../state/peer-table.js';
import { heardCopy } from './copies.js';
import { configuredPlace, followedPlaces, isAmong } from './listings.js';

/** How long an address is tried before the next one, since connecting may take a while. */
const attemptMs = 3_000;
/**
 * How long an address from `peers` or from the member itself is tried. It is shorter, because a member that was only
 * down returns at its stored address.
 */
const hintAttemptMs = 1_000;

/** Dials the members of the active configuration, and the other nodes in `listed`, where a later entry wins. */
export function dialAll(table: PeerTable, listed: readonly PeerAddress[]): void {
  const { replica, transport } = table.node;
  const { configuration } = replica;
  const wanted = new Map<string, Place>();
  for (const member of configuration.members) wanted.set(member.id, placeFor(table, table.of(member.id), member));
  for (const node of listed) if (memberOf(configuration, node.id) === undefined) wanted.set(node.id, node);
  wanted.delete(replica.id);
  for (const peer of table.dialled.filter(({ id }) => !wanted.has(id))) {
    transport.removePeer(peer.id);
    peer.forgetAddresses();
  }
  table.dialled = [...wanted.keys()].map((id) => table.of(id));
  for (const peer of table.dialled) {
    peer.stored = memberOf(configuration, peer.id) ?? null;
    peer.wasMember ||= peer.stored !== null;
    dial(table, peer, wanted.get(peer.id)!);
  }
}

/** The peer is unreachable. It may have moved, or the registry or `peers` may be wrong. */
export function tryNextPlace(table: PeerTable, peer: Peer): void {
  const { options, clock } = table.node;
  const { dialled, stated } = peer;
  const now = clock.now();
  // A change of address drops the queued messages, which is also reported as unreachable. So each address is kept for
  // a minimum time.
  if (dialled === null || now < peer.triedUntil || isThere(table, peer)) return;
  const isStatedDue = stated !== null && now - stated.since >= options.electionTimeoutMinMs;
  const all = [...candidates(table, peer), ...(isStatedDue ? [stated.place] : [])];
  const places = all.filter((place, i) => !isAmong(place, all.slice(0, i)));
  const next = places[(places.findIndex((place) => isSamePlace(place, dialled)) + 1) % places.length];
  if (next !== undefined && !isSamePlace(next, dialled)) tryPlace(table, peer, next);
}

/**
 * Handles the address that a peer reports for itself. The report is used only if the peer has the member's
 * incarnation (storage identity), and only while the member is unreachable.
 */
export function noteStatedPlace(table: PeerTable, from: PeerIdentity, place: Place, isCopy: boolean): void {
  const { id, incarnation, life } = from;
  const { replica, clock } = table.node;
  const peer = table.of(id);
  const member = memberOf(replica.configuration, id);
  if (peer.dialled === null || member === undefined || ![incarnation, ''].includes(member.incarnation)) return;
  if (isThere(table, peer) || isSamePlace(place, peer.dialled)) peer.stated = null;
  else if (isAmong(place, candidates(table, peer))) {
    // Only once: the peer's own `peers` may be out of date, and would keep this node from the address that works.
    if (peer.followedLife !== life) tryPlace(table, peer, place);
    peer.followedLife = life;
  } else if (isCopy) {
    // A waiting copy must not undo the report of the member itself, which may have moved.
    if (peer.stated?.life === life) peer.stated = null;
  } else if (isAddress(place.address) && isDialable(place.address) && (!isLoopback(place) || isLoopback(member))) {
    peer.stated = { life, place, since: peer.stated?.since ?? clock.now() };
  }
}

/** Returns to the member's stored address, if the dialled one may be that of its copy. */
export function avoidCopy(table: PeerTable, peer: Peer): void {
  const { dialled, stored, stated } = peer;
  if (dialled === null || stored === null) return;
  if (!isAmong(dialled, [...candidates(table, peer), stated?.place])) tryPlace(table, peer, stored);
}

/** Whether the peer is a member, and neither the membership nor `peers` has it at `place`. */
export function isOnlyHint(table: PeerTable, peer: Peer, place: Place): boolean {
  return peer.stored !== null && !isAmong(place, [peer.stored, configuredPlace(table, peer)]);
}

/**
 * Whether the member is reached, or was a moment ago. A second process with its id breaks its connections, which is
 * no reason to look for it elsewhere.
 */
export function isThere({ node }: PeerTable, { link, stored, hasAnswered }: Peer): boolean {
  if (link?.isReached === true) return true;
  const now = node.clock.now();
  return stored !== null && hasAnswered && now - (link?.outage?.since ?? now) < node.options.electionTimeoutMinMs;
}

function candidates(table: PeerTable, peer: Peer): Place[] {
  if (peer.stored === null) return [];
  const places = [peer.stored, registered(table, peer), configuredPlace(table, peer), ...followedPlaces(table, peer)];
  return places.filter((place) => place !== undefined);
}

/**
 * The member's address in the registry, unless a copy may have put it there. A node that has just started has yet to hear
 * the copies, which probe it once per election timeout.
 */
function registered(table: PeerTable, peer: Peer): Place | undefined {
  const hasJustStarted = table.node.clock.now() - table.startedAt < table.node.options.electionTimeoutMinMs;
  return hasJustStarted || heardCopy(table, peer) ? undefined : table.registry?.find(peer.id);
}

/**
 * A member keeps its dialled address until the one in the configuration changes. With a registry, a reachable member
 * keeps it even then, and an unreachable one gets its registered address.
 */
function placeFor(table: PeerTable, peer: Peer, member: Place): Place {
  const { id, dialled, stored } = peer;
  if (dialled === null) return member;
  if (table.registry !== null) {
    // A new member replays configurations from before its leader's move.
    if (isThere(table, peer) || (id === table.node.replica.leader && stored === null)) return dialled;
    if (stored !== null && table.linkOf(id).outage !== null) return registered(table, peer) ?? member;
  }
  return isAmong(member, [stored]) ? dialled : member;
}

function tryPlace(table: PeerTable, peer: Peer, place: Place): void {
  const isTrusted = isAmong(place, [peer.stored, table.registry?.find(peer.id)]);
  peer.triedUntil = table.node.clock.now() + (isTrusted ? attemptMs : hintAttemptMs);
  dial(table, peer, place);
}

function dial({ node }: PeerTable, peer: Peer, { address, port }: Place): void {
  peer.dialled = { address, port };
  node.transport.addPeer({ id: peer.id, address, port });
}
