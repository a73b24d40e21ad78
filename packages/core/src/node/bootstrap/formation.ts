import type { Configuration, FormationMessage, FormationProposal, Member, PeerAddress, Timer } from '@raft/base';
import { RaftError } from '@raft/base';
import type { PeerIdentity } from '../../consensus/state/peer-identity.js';
import { majority } from '../../consensus/state/quorum.js';
import { formationKey } from '../../disk/keys.js';
import { encodeRecord, readRecord } from '../../disk/record.js';
import { isVoter, votersOnly } from '../../log/configuration.js';
import { makeOrigin } from '../../log/origin.js';
import type { NodeContext } from '../context/context.js';
import {
  hasAccepted,
  higherId,
  idAfter,
  isLost,
  neverBootstraps,
  nothingPromised,
  proposerOf,
} from './formation-ballots.js';
import { RecentAnswer } from './recent-answer.js';

type Phase = FormationMessage['phase'];

export interface FormationParts extends NodeContext {
  readonly incarnation: string;
  /** Whether the initial members come from a registry. Nodes may then disagree about them for a while. */
  readonly discovers: boolean;
  /**
   * The initial members that this node would bootstrap with, including itself; empty while too few are known, or none
   * are configured.
   */
  initialMembers(): readonly PeerAddress[];
  /** Whether the registry and the initial members have responded, so that this node may propose a bootstrap. */
  mayPropose(): boolean;
  /** All nodes in the registry. */
  discoveredPeers(): readonly PeerAddress[];
  /** The members, including those of changes in progress, for peers that ask whether they are still members. */
  membersNow(): readonly string[];
  /** A majority of the voters that this node knows has committed a configuration without it. */
  onRemoved(): void;
  /**
   * Called when `peer` reports a membership without this node, after this node has asked whether it is still a member.
   */
  onDenied?(peer: string): void;
  /** The accepted initial members may have changed. */
  onPromised(): void;
  /** Whether this node has a log, which means that its cluster exists. */
  isFormed(): boolean;
  /**
   * Called when a peer turns out to be in a cluster that this node, with its current storage, did not help to
   * bootstrap. The node may have been added to that cluster since.
   */
  onFormedWithout(peer: string): void;
  /** Called with the cluster's first configuration, once all initial members have accepted the bootstrap proposal. */
  onFormed(configuration: Configuration, proposedHere: boolean): void;
}

/** A peer's last reported state. */
interface PeerState {
  readonly incarnation: string;
  /** Whether the peer would bootstrap with the same members. */
  readonly agrees: boolean;
  /** The members that the peer has accepted or would propose; null when it belongs to a cluster. */
  readonly intends: readonly string[] | null;
}

/**
 * Bootstraps a cluster exactly once. The lowest id proposes the initial members with their incarnations, and the
 * proposal becomes the first configuration when *all* have durably accepted it. It never splits into two clusters, even
 * if nodes disagree about the initial members or are wiped: see `formation-ballots.ts`.
 */
export class Formation {
  /**
   * The highest bootstrap proposal that this node has stored; it accepts no lower one. If the member list is empty,
   * only the id is reserved and nothing was accepted.
   */
  private promised = nothingPromised;
  /** True once the proposal that this node accepted is known to have failed, so that it may accept another. */
  private isFreed = false;
  /** This node's own proposal. The node accepts it only after all other members have. */
  private proposed: FormationProposal | null = null;
  private readonly acceptances = new Set<string>();
  private highestId = '';
  /** This node bootstrapped its cluster rather than joining it. After a restart, only the proposer knows this. */
  private hasBootstrapped = false;
  /** A member of an existing cluster that this node could join. */
  readonly existing: RecentAnswer;
  private readonly peerStates = new Map<string, PeerState>();
  private readonly deniers = new Set<string>();
  private asked: Configuration | null = null;
  private timer: Timer | null = null;
  private stopped = false;
  private writing: Promise<void> | null = null;

  constructor(private readonly parts: FormationParts) {
    this.existing = new RecentAnswer(parts);
  }

  /**
   * Loads the stored bootstrap proposal. A corrupt record counts as missing, which is safe: the node either has a log
   * and no longer needs the record, or continues under a new incarnation (storage identity).
   */
  async load(): Promise<void> {
    const { storage, nodeId } = this.parts;
    this.promised = (await readRecord<FormationProposal>(storage, formationKey)) ?? nothingPromised;
    this.hasBootstrapped = proposerOf(this.promised.members) === nodeId;
  }

  /** Starts or resumes the bootstrap, unless the cluster exists or this node waits to be added to one. */
  start(): void {
    const { nodeId, incarnation } = this.parts;
    this.peerStates.set(nodeId, { incarnation, agrees: true, intends: [] });
    if (this.hasBootstrapped && this.forming) this.formed();
    this.proceed();
    this.tick();
  }

  async stop(): Promise<void> {
    this.stopped = true;
    this.timer?.cancel();
    await this.writing;
  }

  receive(from: PeerIdentity, message: FormationMessage): void {
    if (this.stopped) return;
    switch (message.phase) {
      case 'query':
        // During a write, the response would omit the proposal that is being stored. So none is sent, and the peer
        // repeats its query.
        return this.writing === null ? this.sendTo(from.id, 'status') : undefined;
      case 'status':
        return this.onStatus(from, message);
      case 'propose':
        return this.onProposal(from, message);
      case 'commit':
        return this.onCommit(message);
    }
  }

  /** The initial members of the proposal that this node has accepted, if any. */
  get accepted(): readonly Member[] {
    return this.promised.members;
  }

  /** The initial members that are missing; null if this node does not bootstrap and waits to be added. */
  get waitsFor(): readonly string[] | null {
    if (this.isBound) {
      const { members } = this.promised;
      return members
        .filter(({ id, incarnation }) => this.peerStates.get(id)?.incarnation !== incarnation)
        .map(({ id }) => id);
    }
    const ids = this.initialMemberIds;
    return ids.length === 0 ? null : ids.filter((id) => this.peerStates.get(id)?.agrees !== true);
  }

  /**
   * The other registered nodes that may belong to, or may bootstrap, a second cluster that has none of this node's
   * initial members. Empty if they are too few for a quorum of such a cluster. A second cluster that shares an initial
   * member is already prevented by `formation-ballots.ts`.
   */
  get uncleared(): readonly string[] {
    const { discovers, discoveredPeers } = this.parts;
    const ours = this.initialMemberIds;
    if (!discovers || ours.length === 0) return [];
    const isCleared = (id: string): boolean => {
      const intends = this.peerStates.get(id)?.intends ?? null;
      return intends !== null && (intends.length === 0 || intends.some((other) => ours.includes(other)));
    };
    const others = discoveredPeers()
      .map(({ id }) => id)
      .filter((id) => !ours.includes(id) && !isCleared(id));
    return others.length >= majority(ours.length) ? others : [];
  }

  /** Whether this node has accepted a proposal that may still succeed. It can accept no other meanwhile. */
  get isBound(): boolean {
    return hasAccepted(this.promised) && !this.isFreed;
  }

  /** The ids of the members that this node would bootstrap with. */
  private get initialMemberIds(): readonly string[] {
    if (this.promised.id === neverBootstraps.id) return [];
    return this.parts
      .initialMembers()
      .map(({ id }) => id)
      .sort();
  }

  private get forming(): boolean {
    const { isFormed, discovers, initialMembers } = this.parts;
    return !this.stopped && !isFormed() && (discovers || initialMembers().length > 0);
  }

  /** Repeats unanswered requests until the cluster exists. */
  private tick(): void {
    if (!this.forming) return;
    // If this node is the only initial member, no response will arrive to trigger the next step, so take it here.
    if (this.proposed === null && this.initialMemberIds.length === 1) this.proceed();
    const { parts, proposed, promised } = this;
    const allNodes = [
      parts.initialMembers(),
      parts.discoveredPeers(),
      promised.members,
      proposed?.members ?? [],
    ].flat();
    for (const id of new Set(allNodes.map((node) => node.id))) {
      if (id === parts.nodeId) continue;
      const isAsked = proposed?.members.some((member) => member.id === id) === true && !this.acceptances.has(id);
      this.sendTo(id, isAsked ? 'propose' : 'query');
    }
    this.timer = parts.clock.setTimer(() => this.tick(), parts.options.heartbeatIntervalMs);
  }

  private sendTo(to: string, phase: Phase): void {
    const { isFormed, transport } = this.parts;
    const formed = isFormed();
    const state = formed ? 'formed' : hasAccepted(this.promised) ? 'accepted' : 'fresh';
    const peers = formed
      ? this.membersFor(to)
      : (this.proposed?.members.map(({ id }) => id).sort() ?? this.initialMemberIds);
    const proposal = phase === 'propose' ? this.proposed : this.stated(formed);
    transport.send(to, { type: 'formation', phase, state, proposal, peers });
  }

  /** A peer only looks for itself among the members. Other learners are left out, to keep the message small. */
  private membersFor(peer: string): readonly string[] {
    const { membersNow, replica } = this.parts;
    return membersNow().filter((id) => id === peer || !replica.configuration.learners.includes(id));
  }

  /**
   * The proposal to report to peers. A node that joined an existing cluster reports only the id. With the members, it
   * would wrongly claim that this proposal had bootstrapped its cluster.
   */
  private stated(formed: boolean): FormationProposal | null {
    const { id } = this.promised;
    if (id === nothingPromised.id) return null;
    if (!formed || this.hasBootstrapped) return this.promised;
    // A restart can clear `hasBootstrapped`. The cluster UUID still shows which proposal succeeded, because it is that
    // proposal's id.
    return this.parts.replica.configuration.origin === id ? this.promised : { id, members: [] };
  }

  /**
   * Asks the other members whether this node is still a member. Called when there is no contact with a leader, which
   * may mean that the node was removed.
   */
  askMembership(configuration: Configuration): void {
    this.asked = configuration;
    for (const { id } of configuration.members) if (id !== this.parts.nodeId) this.sendTo(id, 'query');
  }

  onLeaderContact(): void {
    this.asked = null;
    this.deniers.clear();
  }

  private countDenial(from: PeerIdentity, members: readonly string[]): void {
    if (this.asked === null || members.length === 0) return;
    const isListed = members.includes(this.parts.nodeId);
    if (!isListed) this.parts.onDenied?.(from.id);
    if (isListed) this.deniers.delete(from.id);
    else if (isVoter(this.asked, from.id)) this.deniers.add(from.id);
    if (this.deniers.size >= majority(this.asked.voters.length)) this.parts.onRemoved();
  }

  private onStatus(from: PeerIdentity, message: FormationMessage): void {
    const { state, proposal, peers } = message;
    if (state === 'formed') this.countDenial(from, peers);
    if (!this.forming || !this.concerns(from.id)) return;
    this.learn(from, message);
    if (state === 'formed') {
      const peerStates = this.peerStates.get(from.id);
      if (peerStates !== undefined) this.peerStates.set(from.id, { ...peerStates, intends: null });
      if (proposal !== null && this.isAccepted(proposal)) this.formed();
      // The peer reports an existing cluster. Try to join it only if the peer lists members: the list is empty if the
      // peer has lost its data or its cluster is gone.
      else if (peers.length > 0) {
        this.existing.set(from.id);
        this.onPeerFormed(from);
      }
      return;
    }
    this.compare(from, peers, state === 'accepted' ? (proposal?.members.map(({ id }) => id) ?? peers) : peers);
    if (state === 'accepted' && proposal !== null) {
      if (proposal.id === this.proposed?.id) this.acceptances.add(from.id);
      else if (proposal.id === this.promised.id && !hasAccepted(this.promised)) this.withdraw();
    }
    this.proceed();
  }

  private concerns(id: string): boolean {
    const isAmong = (nodes: readonly PeerAddress[]): boolean => nodes.some((node) => node.id === id);
    return this.parts.discovers || isAmong(this.parts.initialMembers()) || isAmong(this.promised.members);
  }

  /** Checks whether the accepted proposal and this node's own can still succeed. */
  private learn(from: PeerIdentity, message: FormationMessage): void {
    if (message.proposal !== null) this.highestId = higherId(this.highestId, message.proposal.id);
    if (this.proposed !== null && isLost(this.proposed, from, message)) this.proposed = null;
    if (!this.isBound || !isLost(this.promised, from, message)) return;
    this.parts.logger.info({ peer: from.id }, 'the accepted initial members can no longer bootstrap a cluster');
    this.isFreed = true;
  }

  private compare({ id, incarnation }: PeerIdentity, theirs: readonly string[], intends: readonly string[]): void {
    const { discovers, logger } = this.parts;
    const ours = this.initialMemberIds;
    const agrees = theirs.join() === ours.join();
    this.peerStates.set(id, { incarnation, agrees, intends });
    if (agrees || !ours.includes(id)) return;
    const fields = { peer: id, theirs, ours };
    if (discovers) logger.debug(fields, 'a peer discovered different initial members; retrying discovery');
    else logger.warn(fields, 'a peer was configured with different initial members; no cluster is formed');
  }

  /** The peer belongs to an existing cluster. */
  private onPeerFormed(from: PeerIdentity): void {
    const { discovers, onFormedWithout } = this.parts;
    if (!discovers || this.promised.id === neverBootstraps.id) onFormedWithout(from.id);
    else if (!this.isBound && this.writing === null) this.promise(neverBootstraps, () => onFormedWithout(from.id));
  }

  private isAccepted({ id, members }: FormationProposal): boolean {
    return members.length > 0 && hasAccepted(this.promised) && id === this.promised.id;
  }

  /** Moves to a higher proposal id. This frees a peer that has accepted a proposal which this node has abandoned. */
  private withdraw(): void {
    if (this.writing !== null) return;
    this.promise({ id: this.nextId(), members: [] }, () => this.proceed());
  }

  /**
   * Takes the proposer's next step. It proposes once all initial members report the same member list, and forms the
   * cluster once they have all accepted.
   */
  proceed(): void {
    if (!this.forming || this.writing !== null) return;
    const { proposed, acceptances } = this;
    const { nodeId } = this.parts;
    if (proposed?.members.every(({ id }) => id === nodeId || acceptances.has(id)) === true) {
      this.promise(proposed, () => this.formed());
      return;
    }
    if (proposed !== null && this.isCurrent(proposed)) return;
    this.proposed = null;
    const ids = this.initialMemberIds;
    const isReady = ids[0] === nodeId && !this.isBound && ids.every((id) => this.peerStates.get(id)?.agrees);
    if (isReady && this.uncleared.length === 0 && this.parts.mayPropose()) this.propose();
  }

  /** Whether the proposal still matches the initial members and their incarnations. */
  private isCurrent({ members }: FormationProposal): boolean {
    const isSame = ({ id, incarnation }: Member): boolean => this.peerStates.get(id)?.incarnation === incarnation;
    return idsOf(members) === this.initialMemberIds.join() && members.every(isSame);
  }

  private propose(): void {
    const members: Member[] = this.parts.initialMembers().map(({ id, address, port }) => {
      return { id, address, port, incarnation: this.peerStates.get(id)!.incarnation };
    });
    const proposal = { id: this.nextId(), members };
    this.promise({ id: proposal.id, members: [] }, () => {
      this.proposed = proposal;
      this.acceptances.clear();
      for (const { id } of members) if (id !== this.parts.nodeId) this.sendTo(id, 'propose');
      this.proceed();
    });
  }

  private nextId(): string {
    // The id of the accepted proposal becomes the cluster UUID.
    const { incarnation, clock } = this.parts;
    return idAfter(higherId(this.highestId, this.promised.id), makeOrigin(incarnation, clock.wallNow()));
  }

  private onProposal(from: PeerIdentity, message: FormationMessage): void {
    const { proposal } = message;
    if (!this.forming || this.writing !== null || proposal === null) return;
    this.learn(from, message);
    const answer = (): void => this.sendTo(from.id, 'status');
    const isOpen = !this.isBound && proposal.id > this.promised.id;
    if (isOpen && this.fits(from, proposal)) {
      this.promise(proposal, answer);
      return;
    }
    if (isOpen) {
      this.parts.logger.warn({ peer: from.id }, 'rejected a bootstrap proposal that does not match this node');
    }
    // The response tells the proposer why it was not accepted.
    answer();
  }

  /**
   * Whether this node can accept the proposal: the sender is the member with the lowest id, this node is listed with
   * its current incarnation, and the members are the expected ones.
   */
  private fits(from: PeerIdentity, { id, members }: FormationProposal): boolean {
    const { nodeId, incarnation, discovers, options } = this.parts;
    if (higherId('', id) !== id || proposerOf(members) !== from.id) return false;
    if (members.find((member) => member.id === nodeId)?.incarnation !== incarnation) return false;
    return discovers ? members.length === options.bootstrapExpect : idsOf(members) === this.initialMemberIds.join();
  }

  private onCommit({ proposal }: FormationMessage): void {
    if (this.forming && this.writing === null && proposal !== null && this.isAccepted(proposal)) this.formed();
  }

  /** Moves to a higher proposal, durably and irrevocably. */
  private promise(promised: FormationProposal, then: () => void): void {
    this.writing = this.parts.storage
      .set(formationKey, encodeRecord(promised), { sync: true })
      .then(() => {
        this.writing = null;
        this.promised = promised;
        this.isFreed = false;
        this.proposed = null;
        this.parts.onPromised();
        if (!this.stopped) then();
      })
      .catch((error: unknown) => this.parts.onFailure(RaftError.from(error, 'RAFT_STORAGE_FAILED')));
  }

  /**
   * Completes the bootstrap after all initial members have accepted the proposal: reports the first configuration, and
   * notifies the other members.
   */
  private formed(): void {
    const { nodeId, onFormed } = this.parts;
    const { id: origin, members } = this.promised;
    this.timer?.cancel();
    this.hasBootstrapped = true;
    onFormed(votersOnly(members, origin), proposerOf(members) === nodeId);
    for (const { id } of members) if (id !== nodeId) this.sendTo(id, 'commit');
  }
}

function idsOf(members: readonly PeerAddress[]): string {
  return members
    .map(({ id }) => id)
    .sort()
    .join();
}
