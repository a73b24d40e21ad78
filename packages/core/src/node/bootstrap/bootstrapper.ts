import type { Discovery, Message, PeerAddress, Sender } from '@raft/base';
import type { Identity } from '../../disk/identity.js';
import type { HeldStart } from '../../disk/unstarted.js';
import { memberOf } from '../../log/configuration.js';
import { isDialable, notDialable } from '../../log/member-checks.js';
import type { AdmissionClient } from '../identity/admission-client.js';
import type { Probes } from '../identity/probes.js';
import type { LeaderRpc } from '../leadership/leader-rpc.js';
import type { PeerReport, Place } from '../loop/peer-payloads.js';
import type { AutomaticChanges } from '../membership/automatic-changes.js';
import { UnlistedMembers } from '../membership/unlisted-members.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { AddressBook, type AddressBookParts } from './address-book.js';
import { BootstrapGuard } from './bootstrap-guard.js';
import { Callers } from './callers.js';
import { DiscoveredPeers, isSamePlace } from './discovered-peers.js';
import { ForeignMembers } from './foreign-members.js';
import { Formation } from './formation.js';
import { initialMembersOf } from './initial-members.js';
import { Joining } from './join.js';
import { JoinTargets } from './join-targets.js';
import { OwnAddress } from './own-address.js';
import { PeerAgreement } from './peer-agreement.js';
import { PeerContact, type PeerContactParts } from './peer-contact.js';
import { Rejoining } from './rejoin.js';
import { RestoredStart } from './restored-start.js';
import { Search } from './search.js';
import { WaitLog } from './wait-log.js';

export interface BootstrapperParts
  extends ContextWith<'driver' | 'peerRpc'>,
    Pick<AddressBookParts, 'isReached' | 'lostSince' | 'laterMembers'>,
    Pick<PeerContactParts, 'underlyingTransport' | 'isSuperseded' | 'knowsLater' | 'onLost' | 'onFound'> {
  readonly identity: Identity;
  readonly held: HeldStart | null;
  readonly leaderRpc: LeaderRpc;
  readonly automaticChanges: AutomaticChanges;
  readonly admission: AdmissionClient;
  onRestoredPeer(id: string): void;
  onHealthChanged(): void;
  onRemoved(): void;
}

/**
 * Wires bootstrap and discovery: how nodes find each other, form or join a cluster, and track the members' addresses.
 */
export class Bootstrapper {
  readonly formation: Formation;
  readonly members: AddressBook;
  readonly contact: PeerContact;
  readonly probes: Probes;
  readonly restoredStart: RestoredStart;
  readonly agreement: PeerAgreement;
  /** Null without `autoRejoin`. */
  readonly rejoining: Rejoining | null;
  private readonly search: Search;
  private readonly targets: JoinTargets;
  private readonly callers: Callers;
  private readonly waitLog: WaitLog;
  private readonly guard: BootstrapGuard;
  private readonly unlisted: UnlistedMembers;
  private readonly joining: Joining;
  private readonly ownAddress: OwnAddress;
  private readonly discoveredPeers: DiscoveredPeers | null;
  readonly foreignMembers: ForeignMembers;
  /** Members whose id was used by a node with another incarnation, each with the expected incarnation. */
  private readonly mismatches = new Map<string, string>();

  constructor(private readonly parts: BootstrapperParts) {
    const { options, transport, admission } = parts;
    this.discoveredPeers = options.discovery === undefined ? null : this.makeDiscoveredPeers(options.discovery);
    const accepted = (): readonly PeerAddress[] => this.formation.accepted;
    this.members = new AddressBook({
      ...parts,
      accepted,
      targets: () => this.targets.peers,
      discoveredPeers: this.discoveredPeers,
      hasCopy: (id) => this.contact.hasCopy(id),
      followedAt: (id) => this.contact.followedAt(id),
    });
    // Any member forwards join requests, with or without a registry.
    const advertised = (): Place => this.discoveredPeers?.place ?? transport.address();
    this.joining = new Joining({ ...parts, address: advertised });
    this.targets = new JoinTargets({
      ...parts,
      probes: () => this.probes,
      address: () => this.ownAddress.current,
      onChange: () => this.members.syncPeers(),
    });
    this.callers = new Callers({ ...parts, probes: () => this.probes });
    this.waitLog = new WaitLog(parts);
    const listed = (): string[] => this.registered.map(({ id }) => id);
    const onUnsupported = (peer: string): void => this.joining.ask(peer);
    const rejoining = new Rejoining({ ...parts, address: advertised, listed, onUnsupported });
    this.rejoining = options.autoRejoin === true ? rejoining : null;
    const isListed = (id: string): boolean => this.discoveredPeers?.find(id) !== undefined && !this.isSuspected(id);
    this.unlisted = new UnlistedMembers({ ...parts, isListed });
    this.guard = new BootstrapGuard(options.discovery?.bootstrapRecord, parts);
    const { guard, discoveredPeers } = this;
    this.search = new Search({
      ...parts,
      discoveredPeers,
      guard,
      advertised,
      existing: () => this.formation.existing.current,
    });
    this.ownAddress = new OwnAddress({ ...parts, advertised });
    this.contact = new PeerContact({
      ...parts,
      discoveredPeers,
      members: this.members,
      callers: () => this.callers.ids,
      ownAddress: () => this.ownAddress.current,
      held: () => this.restoredStart.report,
      onReport: (id, report) => this.answered(id, report),
    });
    const { probes } = this.contact;
    this.probes = probes;
    this.foreignMembers = new ForeignMembers(parts.replica);
    this.restoredStart = new RestoredStart(parts.held, {
      ...parts,
      probes,
      peers: () => (this.waitsForRegistry ? null : this.listed),
      contacts: () => [...this.targets.peers.map(({ id }) => id), ...this.callers.ids],
      isListening: () => this.callers.isListening,
      targetStates: () => this.targets.states,
      join: (peer, source) => this.joining.askRestored(peer, this.ownAddress.current, source),
      onStarted: () => admission.start(),
    });
    this.agreement = new PeerAgreement({
      ...parts,
      probes,
      discovered: () => this.registered,
      needsListing: (id) => this.contact.needsListing(id),
      hasIncarnationMismatch: (id) => this.hasIncarnationMismatch(id),
      onChange: parts.onHealthChanged,
    });
    this.formation = this.makeFormation(advertised);
  }

  get waitsForRegistry(): boolean {
    return this.discoveredPeers?.hasResponded === false && this.parts.options.peers.length === 0;
  }

  /** Why this empty node has no cluster yet, if `join`, a caller or the registry is the reason; otherwise null. */
  get waitsBecause(): string | null {
    const { replica } = this.parts;
    if (replica.hasCluster || this.restoredStart.report !== null) return this.search.why;
    return this.targets.why ?? this.callersWhy ?? this.search.why;
  }

  /** Why the registry does not respond now; null if it does, or if there is none. */
  get registryFailure(): string | null {
    return this.discoveredPeers?.outage ?? null;
  }

  start(): void {
    this.reportWildcards();
    this.discoveredPeers?.start();
    this.callers.start();
    this.targets.poll(this.parts.clock.now());
    this.probes.poll(this.parts.clock.now());
    this.formation.start();
  }

  async stop(): Promise<void> {
    this.targets.stop();
    await Promise.all([this.discoveredPeers?.stop(), this.formation.stop(), this.restoredStart.stop()]);
  }

  /** Runs the periodic work of bootstrap and discovery. Called about once per heartbeat interval. */
  poll(now: number): void {
    this.contact.poll(now);
    this.restoredStart.poll(now);
    this.agreement.poll(now);
    this.guard.poll(now);
    this.targets.poll(now);
    this.waitLog.poll(now, this.waitsBecause);
    this.unlisted.poll(now);
  }

  /** Called for every message. */
  heard(from: Sender, message: Message): void {
    this.contact.heard(from, message);
    if (this.parts.replica.hasCluster || this.members.dialled(from.id) !== null) return;
    if (this.restoredStart.report !== null || this.bootstrapsAlone) this.callers.add(from.id);
  }

  unreachable(id: string, reason: string): void {
    this.callers.unreachable(id);
    this.probes.unreachable(id, reason);
    const dialled = this.members.dialled(id);
    if (dialled !== null) this.discoveredPeers?.unreachable(dialled, reason);
    this.members.unreachable(id);
  }

  leaderKnown(): void {
    this.rejoining?.refusal.set(null);
    if (this.discoveredPeers !== null) this.joining.announceAddress();
    else this.ownAddress.leaderKnown();
  }

  /** A node with another incarnation has started under the id of the member that has incarnation `expected`. */
  mismatch(id: string, expected: string): void {
    const { configuration } = this.parts.replica;
    for (const other of this.mismatches.keys()) if (!memberOf(configuration, other)) this.mismatches.delete(other);
    this.mismatches.set(id, expected);
  }

  /** Whether the last node seen under this member's id had another incarnation. */
  hasIncarnationMismatch(id: string): boolean {
    const expected = this.mismatches.get(id);
    return expected !== undefined && expected === memberOf(this.parts.replica.configuration, id)?.incarnation;
  }

  /** The other nodes in the registry. */
  get registered(): readonly PeerAddress[] {
    return this.discoveredPeers?.nodes ?? [];
  }

  private get bootstrapsAlone(): boolean {
    const { peers, join } = this.parts.options;
    return peers.length === 1 && join.length === 0;
  }

  private get callersWhy(): string | null {
    return this.bootstrapsAlone ? this.callers.why : null;
  }

  private isSuspected(id: string): boolean {
    return this.discoveredPeers?.isSuspected(id) === true;
  }

  private get listed(): readonly string[] {
    const { options, replica } = this.parts;
    const ids = [...options.peers, ...this.registered].map(({ id }) => id);
    return [...new Set(ids)].filter((id) => id !== replica.id).sort();
  }

  private answered(id: string, report: PeerReport | null): void {
    const { replica, clock } = this.parts;
    const member = memberOf(replica.configuration, id);
    if (member !== undefined && report !== null) {
      if ([replica.configuration.origin, ''].includes(report.origin)) this.foreignMembers.delete(id);
      if ([report.incarnation, ''].includes(member.incarnation)) this.mismatches.delete(id);
      // Only the leader records an incarnation mismatch, because a follower's configuration may be out of date.
      else if (replica.leadership !== null) this.mismatch(id, member.incarnation);
      if (report.dials !== null && report.origin === replica.configuration.origin) {
        this.ownAddress.reachedAt(report.dials);
      }
    }
    this.callers.answered(id);
    this.restoredStart.poll(clock.now());
    if (replica.hasCluster) return;
    if (this.restoredStart.report === null) this.targets.ask(id);
    this.formation.proceed();
  }

  /**
   * Corrects this node's own address among the initial members. If the other members all reach it at a different
   * address than the configured one, one of those addresses is used instead.
   */
  private withReachedAddress(initialMembers: readonly PeerAddress[]): readonly PeerAddress[] {
    const { id: self } = this.parts.replica;
    const dialled = initialMembers.flatMap(({ id }) => this.probes.of(id).report?.dials ?? []);
    return initialMembers.map((peer) => {
      const isKept = peer.id !== self || dialled.length === 0 || dialled.some((place) => isSamePlace(place, peer));
      return isKept ? peer : { id: self, ...dialled[0]! };
    });
  }

  /** Requests to join the cluster that `peer` belongs to, unless this node has no address that the peer could dial. */
  private join(peer: string): void {
    if (this.search.lacksAddressFor(peer)) return;
    if (this.rejoining === null) this.joining.ask(peer);
    else this.rejoining.ask();
  }

  /** Warns of wildcard addresses. They are no error, because on one machine they work like loopback. */
  private reportWildcards(): void {
    const { options, transport, logger, replica } = this.parts;
    const places = [...options.peers, { id: replica.id, ...transport.address() }];
    const wildcards = new Map(places.filter(({ address }) => !isDialable(address)).map((one) => [one.id, one.address]));
    for (const [id, address] of wildcards) logger.warn({ peer: id }, notDialable(id, address));
  }

  private makeDiscoveredPeers(discovery: Discovery): DiscoveredPeers {
    return new DiscoveredPeers({
      ...this.parts,
      discovery,
      isNonMember: (id) => this.members.isNonMember(id),
      onChange: () => this.members.syncPeers(),
      onMoved: () => {
        if (this.parts.replica.leader !== null) this.joining.announceAddress();
      },
    });
  }

  private makeFormation(advertised: () => Place): Formation {
    const { options, identity, replica, driver, emitter, admission, onRemoved } = this.parts;
    const { discovery, peers, autoJoin } = options;
    const { nodeId, incarnation } = identity;
    const allNodes = (): readonly PeerAddress[] => [{ id: nodeId, ...advertised() }, ...this.registered];
    const isBarred = (): boolean =>
      options.join.length > 0 ||
      this.waitsForRegistry ||
      (peers.length === 0 && (this.guard.obstacle !== null || this.discoveredPeers?.incomplete !== undefined));
    const initialMembers = (): readonly PeerAddress[] =>
      isBarred() ? [] : this.withReachedAddress(initialMembersOf(options, allNodes, (id) => this.isSuspected(id)));
    return new Formation({
      ...this.parts,
      incarnation,
      discovers: discovery !== undefined && peers.length === 0,
      initialMembers,
      mayPropose: () =>
        this.callersWhy === null &&
        initialMembers().every(({ id }) => id === nodeId || this.probes.of(id).hasResponded),
      discoveredPeers: () => this.registered,
      isFormed: () => replica.log.lastIndex > 0 || !replica.log.isWhole || identity.formerly.length > 0,
      onFormedWithout: (peer) => {
        admission.onMessageFrom(peer);
        if (autoJoin && this.discoveredPeers !== null) this.join(peer);
      },
      onFormed: (configuration, proposedHere) => {
        emitter.emit('cluster.formed', { members: configuration.voters });
        driver.input(() => replica.bootstrap(configuration, proposedHere, driver.time()));
      },
      onPromised: () => this.members.syncPeers(),
      membersNow: () => this.members.ids,
      onDenied: (peer) => {
        if (this.rejoining !== null) this.join(peer);
      },
      onRemoved: () => {
        if (this.rejoining === null) onRemoved();
      },
    });
  }
}
