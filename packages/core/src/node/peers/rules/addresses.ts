/**
 * Chooses where each peer is dialled. A member is dialled at its stored address first. If it is unreachable there, the other
 * addresses that an operator has given are tried in rotation. What a process says of itself adds none, because a copy of a
 * member's data would say the same as a member that has moved.
 */
import type { PeerAddress } from '@raft/base';
import { memberOf } from '../../../log/configuration.js';
import { isAddress, isDialable } from '../../../log/member-checks.js';
import { isSamePlace } from '../../../log/places.js';
import type { Place } from '../../loop/peer-payloads.js';
import type { Peer } from '../state/peer.js';
import type { PeerTable } from '../state/peer-table.js';
import { configuredPlace, followedPlaces, isAmong } from './listings.js';
import { activeProcess, foreignProcess } from './processes.js';

/** How long an address is tried before the next one, since connecting may take a while. */
const attemptMs = 3_000;
/** How long an address from the settings is tried. It is shorter, because a member that was only down returns at its stored one. */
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

/** The peer is unreachable. It may have moved, or the registry or the settings may be wrong. */
export function tryNextPlace(table: PeerTable, peer: Peer): void {
  const { dialled } = peer;
  // A change of address drops the queued messages, which is also reported as unreachable. So each address is kept for
  // a minimum time.
  if (dialled === null || table.node.clock.now() < peer.triedUntil || isThere(table, peer)) return;
  const all = candidates(table, peer);
  const places = all.filter((place, i) => !isAmong(place, all.slice(0, i)));
  const next = places[(places.findIndex((place) => isSamePlace(place, dialled)) + 1) % places.length];
  if (next !== undefined && !isSamePlace(next, dialled)) tryPlace(table, peer, next);
}

/**
 * A process says that it is at `place`. If the member is missing and that address would be tried anyway, its turn is now:
 * two members that have both moved could otherwise miss each other in every rotation.
 */
export function skipToPlace(table: PeerTable, peer: Peer, life: string, place: Place): void {
  if (isAmong(place, [peer.dialled]) || isThere(table, peer) || !isAmong(place, candidates(table, peer))) return;
  // Only once: the peer's own `peers` may be out of date, and would keep this node from the address that works.
  if (peer.followedLife !== life) tryPlace(table, peer, place);
  peer.followedLife = life;
}

/** Returns to the member's stored address, if the dialled one is no longer among its addresses. */
export function leaveWrongPlace(table: PeerTable, peer: Peer): void {
  const { dialled, stored } = peer;
  if (dialled !== null && stored !== null && !isAmong(dialled, candidates(table, peer))) tryPlace(table, peer, stored);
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

/** The addresses at which a member, or one that was removed, is looked for. */
export function candidates(table: PeerTable, peer: Peer): Place[] {
  if (peer.stored === null) return formerPlaces(table, peer);
  const foreign = foreignProcess(table, peer)?.place;
  return [
    peer.stored,
    registered(table, peer),
    configuredPlace(table, peer),
    ...table.node.joinPlaces(peer.id).filter((place) => !isAmong(place, [foreign])),
    ...followedPlaces(table, peer),
    sourceOfReplay(table, peer),
  ].filter((place) => place != null);
}

/** The member's address in the registry, unless a node of another cluster has put it there. */
function registered(table: PeerTable, peer: Peer): Place | undefined {
  return foreignProcess(table, peer) === undefined ? table.registry?.find(peer.id) : undefined;
}

/**
 * Where the leader is, while this node catches up: it may replay configurations from before the leader's move. That process
 * sends entries only because this node has answered it before.
 */
function sourceOfReplay({ node: { replica } }: PeerTable, peer: Peer): Place | null | undefined {
  return peer.id === replica.leader && replica.log.lastIndex < replica.leaderCommit ? activeProcess(peer)?.place : null;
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

/** A removed member may ask to join from a new address, while `peers` still has its old one. It has no place to take over. */
export function answerFormerMember(table: PeerTable, peer: Peer, place: Place): void {
  if (formerPlaces(table, peer).length === 0 || peer.hasResponded || isAmong(place, [peer.dialled])) return;
  if (isAddress(place.address) && isDialable(place.address)) tryPlace(table, peer, place);
}

/**
 * Where the peer is dialled, unless only a removed member's own word has put it there. A copy of that member would
 * otherwise count this node as its own, and send it entries.
 */
export function vouchedPlace(table: PeerTable, peer: Peer): Place | null {
  const former = formerPlaces(table, peer);
  return peer.dialled !== null && former.length > 0 && !isAmong(peer.dialled, former) ? null : peer.dialled;
}

/** The address that `peers` still has for a removed member, unless a registry supplies addresses. */
function formerPlaces(table: PeerTable, peer: Peer): Place[] {
  const isFormer = peer.stored === null && table.registry === null && table.node.replica.wasRemoved(peer.id);
  const place = isFormer ? configuredPlace(table, peer) : undefined;
  return place === undefined ? [] : [place];
}
