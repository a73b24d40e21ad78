import type { Configuration, PeerAddress } from '@raft/base';
import type { PeerIdentity } from '../../consensus/state/peer-identity.js';
import { memberOf } from '../../log/configuration.js';
import { isAddress, isDialable } from '../../log/member-checks.js';
import { isLoopback } from '../../util/loopback.js';
import type { NodeContext } from '../context/context.js';
import type { Place } from '../loop/peer-payloads.js';
import { membershipChanges } from '../membership/diff.js';
import { type DiscoveredPeers, isSamePlace } from './discovered-peers.js';

export interface AddressBookParts extends NodeContext {
  /**
   * The members of the bootstrap proposal that this node has accepted. Their addresses are used until the log has a
   * configuration.
   */
  accepted(): readonly PeerAddress[];
  /** See `OpenedData`. They are dialled until the log is whole. */
  readonly laterMembers: readonly PeerAddress[];
  /** The nodes at the addresses of `join`. */
  targets(): readonly PeerAddress[];
  /**
   * The peers from the discovery registry; null without one. They supply addresses before there is a configuration, and
   * show first that a member has moved.
   */
  readonly discoveredPeers: Pick<DiscoveredPeers, 'nodes' | 'find'> | null;
  /** Whether messages to the peer arrive. */
  isReached(id: string): boolean;
  /** Since when they have been lost, without a connection in between; null if no loss is known. */
  lostSince(id: string): number | null;
  /** Whether a process that counts as a copy of the member is still heard. */
  hasCopy(id: string): boolean;
  /** The addresses at which other members follow this one as their leader. */
  followedAt(id: string): readonly Place[];
}

/** How long an address is tried before the next one, since connecting may take a while. */
const attemptMs = 3_000;
/**
 * How long an address from `peers` or from the member itself is tried. It is shorter, because a member that was only
 * down returns at its stored address.
 */
const hintAttemptMs = 1_000;

/**
 * Keeps the transport and event listeners up to date about the members. A member is dialled at its stored address first. If
 * it is unreachable there, the addresses from the registry, `peers`, its followers and itself are tried in rotation.
 */
export class AddressBook {
  private known = new Map<string, PeerAddress>();
  /** The stored addresses as of the last `syncPeers`. */
  private stored = new Map<string, Place>();
  /** Until when each peer's current address is tried. */
  private readonly triedUntil = new Map<string, number>();
  /** The address that an unreachable member reports for itself, and since when. */
  private readonly stated = new Map<string, { readonly life: string; readonly place: Place; readonly since: number }>();
  /** The boot of each member whose report has last changed the dialled address. */
  private readonly followed = new Map<string, string>();
  /** The address at which each peer has last answered a probe. */
  private readonly answered = new Map<string, Place>();
  /** The peers that are members, or were in this boot. A copy that removes a member may still list it in `peers`. */
  private readonly everMembers = new Set<string>();
  private readonly startedAt: number;
  private committed: Configuration;

  constructor(private readonly parts: AddressBookParts) {
    this.startedAt = parts.clock.now();
    this.committed = parts.replica.committedConfiguration;
  }

  /** Every other node that has an address here: members, and configured and discovered peers. */
  get peers(): readonly string[] {
    return [...this.known.keys()];
  }

  dialled(id: string): Place | null {
    const peer = this.known.get(id);
    return peer === undefined ? null : { address: peer.address, port: peer.port };
  }

  /** Whether the peer has answered a probe at the address at which it is dialled. */
  hasAnswered(id: string): boolean {
    const dialled = this.known.get(id);
    const answered = this.answered.get(id);
    return dialled !== undefined && answered !== undefined && isSamePlace(answered, dialled);
  }

  /** Whether the peer is a member that has not. See `DialBack`. */
  awaitsAnswer(id: string): boolean {
    return !this.hasAnswered(id) && this.everMembers.has(id);
  }

  answeredAt(id: string, place: Place): void {
    if (!this.known.has(id)) return;
    this.answered.set(id, place);
    if (this.hasAnswered(id)) this.stated.delete(id);
  }

  forgetAnswer(id: string): void {
    this.answered.delete(id);
  }

  /** The members, including those of a change in progress. */
  get ids(): readonly string[] {
    const { committedConfiguration, configuration } = this.parts.replica;
    return [...new Set([...idsOf(committedConfiguration), ...idsOf(configuration)])].sort();
  }

  /** Whether a cluster exists and the node is not a member. */
  isNonMember(id: string): boolean {
    const { ids } = this;
    return ids.length > 0 && !ids.includes(id);
  }

  /**
   * Updates the transport's peer list to the members of the active configuration, plus the configured and discovered
   * peers.
   */
  syncPeers(): void {
    const { replica, transport, accepted, laterMembers, targets, options, discoveredPeers } = this.parts;
    const { members } = replica.configuration;
    const listed = [
      ...(members.length > 0 ? [] : accepted()),
      ...(replica.log.isWhole ? [] : laterMembers),
      ...targets(),
      ...options.peers,
      ...(discoveredPeers?.nodes ?? []),
    ];
    const wanted = new Map<string, PeerAddress>();
    for (const peer of members) wanted.set(peer.id, this.addressOf(peer));
    for (const peer of listed) if (!members.some(({ id }) => id === peer.id)) wanted.set(peer.id, peer);
    wanted.delete(replica.id);
    for (const id of this.known.keys()) if (!wanted.has(id)) this.forget(id);
    for (const { id, address, port } of wanted.values()) transport.addPeer({ id, address, port });
    for (const { id } of members) if (wanted.has(id)) this.everMembers.add(id);
    this.known = wanted;
    this.stored = new Map(members.map((member) => [member.id, member]));
  }

  /** The peer may have moved, or the registry or `peers` may be wrong. Tries the next address. */
  unreachable(id: string): void {
    const { options, clock } = this.parts;
    const now = clock.now();
    const dialled = this.known.get(id);
    // A change of address drops the queued messages, which is also reported as unreachable. So each address is kept for
    // a minimum time.
    if (dialled === undefined || now < (this.triedUntil.get(id) ?? now) || this.isThere(id)) return;
    const stated = this.stated.get(id);
    const isStatedDue = stated !== undefined && now - stated.since >= options.electionTimeoutMinMs;
    const all = [...this.placesOf(id), ...(isStatedDue ? [stated.place] : [])];
    const places = all.filter((place, i) => all.findIndex((other) => isSamePlace(place, other)) === i);
    const next = places[(places.findIndex((place) => isSamePlace(place, dialled)) + 1) % places.length];
    if (next !== undefined && !isSamePlace(next, dialled)) this.dial(id, next);
  }

  /**
   * Handles the address that a peer reports for itself. The report is used only if the peer has the member's
   * incarnation (storage identity), and only while the member is unreachable.
   */
  addressReported({ id, incarnation, life }: PeerIdentity, place: Place, isCopy: boolean): void {
    const { replica, clock } = this.parts;
    const dialled = this.known.get(id);
    const member = memberOf(replica.configuration, id);
    if (dialled === undefined || member === undefined || ![incarnation, ''].includes(member.incarnation)) return;
    if (this.isThere(id) || isSamePlace(place, dialled)) this.stated.delete(id);
    else if (this.placesOf(id).some((known) => isSamePlace(known, place))) {
      // Only once: the peer's own `peers` may be out of date, and would keep this node from the address that works.
      if (this.followed.get(id) !== life) this.dial(id, place);
      this.followed.set(id, life);
    } else if (isCopy) {
      // A waiting copy must not undo the report of the member itself, which may have moved.
      if (this.stated.get(id)?.life === life) this.stated.delete(id);
    } else if (isAddress(place.address) && isDialable(place.address) && (!isLoopback(place) || isLoopback(member))) {
      this.stated.set(id, { life, place, since: this.stated.get(id)?.since ?? clock.now() });
    }
  }

  /** Returns to the member's stored address, if the dialled one may be that of its copy. */
  avoidCopy(id: string): void {
    const dialled = this.known.get(id);
    const stored = this.stored.get(id);
    if (dialled === undefined || stored === undefined) return;
    const usable = [...this.placesOf(id), this.stated.get(id)?.place];
    if (!usable.some((place) => place && isSamePlace(place, dialled))) this.dial(id, stored);
  }

  /** Whether the peer is a member, and neither the membership nor `peers` has it at `place`. */
  isOnlyHint(id: string, place: Place): boolean {
    const stored = this.stored.get(id);
    return stored !== undefined && ![stored, this.configured(id)].some((one) => one && isSamePlace(one, place));
  }

  /**
   * Whether the member is reached, or was a moment ago. A second process with its id breaks its connections, which is
   * no reason to look for it elsewhere.
   */
  isThere(id: string): boolean {
    const { isReached, options } = this.parts;
    if (isReached(id)) return true;
    return this.stored.has(id) && this.hasAnswered(id) && this.lostForMs(id) < options.electionTimeoutMinMs;
  }

  private lostForMs(id: string): number {
    const now = this.parts.clock.now();
    return now - (this.parts.lostSince(id) ?? now);
  }

  /** A member's candidate addresses: stored, from the registry, from `peers`, and from its followers. */
  private placesOf(id: string): Place[] {
    const stored = this.stored.get(id);
    if (stored === undefined) return [];
    const places = [stored, this.registered(id), this.configured(id), ...this.parts.followedAt(id)];
    return places.filter((place) => place !== undefined);
  }

  /**
   * The member's address in the registry, unless a copy may have put it there. A node that has just started has yet to hear
   * the copies, which probe it once per election timeout.
   */
  private registered(id: string): PeerAddress | undefined {
    const { discoveredPeers, hasCopy, clock, options } = this.parts;
    const hasJustStarted = clock.now() - this.startedAt < options.electionTimeoutMinMs;
    return hasJustStarted || hasCopy(id) ? undefined : discoveredPeers?.find(id);
  }

  private configured(id: string): PeerAddress | undefined {
    return this.parts.options.peers.find((peer) => peer.id === id);
  }

  private dial(id: string, { address, port }: Place): void {
    const { transport, discoveredPeers, clock } = this.parts;
    const isTrusted = [this.stored.get(id), discoveredPeers?.find(id)].some(
      (place) => place && isSamePlace(place, { address, port }),
    );
    this.triedUntil.set(id, clock.now() + (isTrusted ? attemptMs : hintAttemptMs));
    this.known.set(id, { id, address, port });
    transport.addPeer({ id, address, port });
  }

  private forget(id: string): void {
    this.parts.transport.removePeer(id);
    const { triedUntil, stated, followed, answered, everMembers } = this;
    for (const table of [triedUntil, stated, followed, answered, everMembers]) table.delete(id);
  }

  /**
   * Chooses the address at which to dial a member: the current one, until the address in the configuration changes. With a
   * registry, a reachable member keeps its address even then, and an unreachable one gets its registered address.
   */
  private addressOf(member: PeerAddress): PeerAddress {
    const { discoveredPeers, replica, lostSince } = this.parts;
    const { id } = member;
    const dialled = this.known.get(id);
    if (discoveredPeers !== null && dialled !== undefined) {
      // A new member replays configurations from before its leader's move.
      if (this.isThere(id) || (id === replica.leader && !this.stored.has(id))) return dialled;
      if (this.stored.has(id) && lostSince(id) !== null) return this.registered(id) ?? member;
    }
    const before = this.stored.get(id);
    return dialled !== undefined && before !== undefined && isSamePlace(before, member) ? dialled : member;
  }

  /**
   * Emits the membership events for a committed configuration. Joint configurations emit none, nor do those replayed
   * after a restart.
   */
  committedAt(index: number): void {
    const { replica, emitter, logger } = this.parts;
    const { committedConfiguration } = replica;
    if (committedConfiguration.oldVoters !== null) return;
    const changes = membershipChanges(this.committed, committedConfiguration);
    const before = idsOf(this.committed);
    const after = idsOf(committedConfiguration);
    this.committed = committedConfiguration;
    if (index <= replica.log.replayedTo) return;
    logger.info({ index, members: after, voters: committedConfiguration.voters }, 'configuration committed');
    emitter.emit('cluster.updated', { index, members: after });
    for (const { action, member } of changes) {
      const { id: nodeId, address, port } = member;
      emitter.emit('cluster.membership.changed', { action, nodeId, index, before, after });
      if (action === 'added') emitter.emit('node.joined', { nodeId, address, port });
      if (action === 'removed') emitter.emit('node.left', { nodeId });
    }
  }
}

function idsOf({ members }: Configuration): string[] {
  return members.map(({ id }) => id);
}
