import type { PeerIdentity } from '../../consensus/state/peer-identity.js';
import type { Configuration } from '../../contracts/configuration.js';
import type { PeerAddress } from '../../contracts/transport.js';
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
  /**
   * The peers from the discovery registry; null without one. They supply addresses before there is a configuration, and
   * show first that a member has moved.
   */
  readonly discoveredPeers: Pick<DiscoveredPeers, 'nodes' | 'find'> | null;
  /** Whether messages to the peer arrive. */
  isReached(id: string): boolean;
  /** Since when they have been lost, without a connection in between; null if no loss is known. */
  lostSince(id: string): number | null;
}

/** How long an address is tried before the next one, since connecting may take a while. */
const attemptMs = 3_000;
/**
 * How long an address from `peers` or from the member itself is tried. It is shorter, because a member that was only
 * down returns at its stored address.
 */
const hintAttemptMs = 1_000;
/** A process that has run beside a member may replace it only after an absence that is longer than a restart. */
const replaceAfterMs = 60_000;

/**
 * Keeps the transport and event listeners up to date about the members. A member that is unreachable at its stored
 * address is tried, in rotation, at the addresses from the registry, from `peers` and from the member itself.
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
  private committed: Configuration;

  constructor(private readonly parts: AddressBookParts) {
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
    const { replica, transport, accepted, options, discoveredPeers } = this.parts;
    const { members } = replica.configuration;
    const listed = [...(members.length > 0 ? [] : accepted()), ...options.peers, ...(discoveredPeers?.nodes ?? [])];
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
   * incarnation (storage identity), and only while the member is unreachable. `ranBeside`: the peer has run at the same time
   * as another process of this member.
   */
  addressReported({ id, incarnation, life }: PeerIdentity, place: Place, ranBeside: boolean): void {
    const { replica, clock } = this.parts;
    const dialled = this.known.get(id);
    const member = memberOf(replica.configuration, id);
    if (dialled === undefined || member === undefined || ![incarnation, ''].includes(member.incarnation)) return;
    const mustWait = ranBeside && this.lostForMs(id) < replaceAfterMs;
    if (this.isThere(id) || isSamePlace(place, dialled)) this.stated.delete(id);
    else if (this.placesOf(id).some((known) => isSamePlace(known, place))) {
      // Only once: the peer's own `peers` may be out of date, and would keep this node from the address that works.
      if (this.followed.get(id) !== life) this.dial(id, place);
      this.followed.set(id, life);
    } else if (mustWait) {
      // A waiting copy must not undo the report of the member itself, which may have moved.
      if (this.stated.get(id)?.life === life) this.stated.delete(id);
    } else if (isAddress(place.address) && isDialable(place.address) && (!isLoopback(place) || isLoopback(member))) {
      this.stated.set(id, { life, place, since: this.stated.get(id)?.since ?? clock.now() });
    }
  }

  /**
   * Whether the member is reached, or was a moment ago. A second process with its id breaks its connections, which is
   * no reason to look for it elsewhere.
   */
  private isThere(id: string): boolean {
    const { isReached, options } = this.parts;
    if (isReached(id)) return true;
    return this.stored.has(id) && this.hasAnswered(id) && this.lostForMs(id) < options.electionTimeoutMinMs;
  }

  private lostForMs(id: string): number {
    const now = this.parts.clock.now();
    return now - (this.parts.lostSince(id) ?? now);
  }

  /** A member's candidate addresses: stored, from the registry, and from `peers`. */
  private placesOf(id: string): Place[] {
    const { options, discoveredPeers } = this.parts;
    const stored = this.stored.get(id);
    if (stored === undefined) return [];
    return [stored, discoveredPeers?.find(id), options.peers.find((peer) => peer.id === id)].filter(
      (place) => place !== undefined,
    );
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
   * Chooses the address at which to dial a member. With a discovery registry, a reachable member keeps its current
   * address and any other gets its registered one. Without a registry, the current address is kept until the address in
   * the configuration changes.
   */
  private addressOf(member: PeerAddress): PeerAddress {
    const { discoveredPeers } = this.parts;
    const dialled = this.known.get(member.id);
    if (discoveredPeers !== null) {
      return (this.isThere(member.id) ? dialled : undefined) ?? discoveredPeers.find(member.id) ?? member;
    }
    const before = this.stored.get(member.id);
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
