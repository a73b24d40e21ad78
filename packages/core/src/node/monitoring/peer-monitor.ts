import type { PartVersions } from '@raft/base/helpers';
import type { WallOffset } from '../control/clock-proposer.js';
import { statusOf } from '../loop/failure-detector.js';
import type { Introduction } from '../loop/peer-payloads.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { ClockSkew } from './clock-skew.js';
import { RecentValues } from './recent-values.js';

/** Polling intervals: for a new or unresponsive peer, and for a known one. */
const askEveryMs = 1_000;
const refreshEveryMs = 10_000;
/** A round trip that is this much longer than the last ones is measured again soon, to tell a slow link from a pause. */
const jitterMs = 50;

interface Peer {
  introduction: Introduction | null;
  /** When the peer's process started, on this node's monotonic clock. */
  bootedAt: number;
  /** Why messages to the peer are lost, and since when; null while they arrive. */
  lost: { readonly reason: string; readonly since: number } | null;
  /** When the peer became a member for this node, or was last out of reach for an election timeout. */
  brokenAt: number;
  askedAt: number;
  respondedAt: number;
  /** The shortest round trip so far; Infinity before the first. */
  distanceMs: number;
  readonly roundTripsMs: RecentValues;
  seemsSlower: boolean;
  /** When the first request since the last response was sent; Infinity if there is none. */
  unansweredSince: number;
  readonly skew: ClockSkew;
  wallOffset: WallOffset;
}

export interface PeersParts extends ContextWith<'peerRpc'> {
  /** This node's current introduction. */
  self(): Introduction;
  onIntroduced(id: string, introduction: Introduction): void;
}

/** Tracks the other members outside consensus: reachability, version and clocks. */
export class Peers {
  private readonly peers = new Map<string, Peer>();

  constructor(private readonly parts: PeersParts) {
    const { peerRpc, replica, self } = parts;
    peerRpc.on('introduce', (from, introduction: Introduction) => {
      if (replica.others().includes(from.id)) this.introduced(from.id, introduction);
      return self();
    });
  }

  introductionOf(id: string): Introduction | null {
    return this.peers.get(id)?.introduction ?? null;
  }

  /** Whether the member has responded, and no message to it was lost since. */
  isReached(id: string): boolean {
    const peer = this.peers.get(id);
    return peer !== undefined && peer.lost === null && peer.respondedAt > Number.NEGATIVE_INFINITY;
  }

  /** How long the member's process has run; 0 while the member is unreachable, because it may have restarted. */
  uptimeMsOf(id: string): number {
    return this.isReached(id) ? this.parts.clock.now() - this.of(id).bootedAt : 0;
  }

  /** How long the member's process has run, and been reachable for this node without a break. */
  steadyMsOf(id: string): number {
    return this.isReached(id) ? Math.min(this.uptimeMsOf(id), this.parts.clock.now() - this.of(id).brokenAt) : 0;
  }

  /**
   * The versions of a member's named state machines. Undefined while the member is unreachable, because it may return
   * with older code.
   */
  partsOf(id: string): PartVersions | undefined {
    return this.isReached(id) ? this.introductionOf(id)?.parts : undefined;
  }

  /** Why messages to the member are lost, and since when; null if no loss is known. */
  lossOf(id: string): { readonly reason: string; readonly since: number } | null {
    return this.peers.get(id)?.lost ?? null;
  }

  /**
   * The member's clock skew. Null while the member is unreachable, because an earlier measurement may be out of date.
   */
  skewOf(id: string): ClockSkew | null {
    return this.isReached(id) ? this.peers.get(id)!.skew : null;
  }

  /**
   * The offset of a member's wall clock, from its last introduction. It stays valid while the member is unreachable.
   */
  wallOffsetOf(id: string): WallOffset {
    return this.of(id).wallOffset;
  }

  /** The shortest of the last round trips, or the age of three unanswered requests; null while the member is unreachable. */
  roundTripOf(id: string): number | null {
    if (!this.isReached(id)) return null;
    const { roundTripsMs, unansweredSince } = this.of(id);
    const silentMs = this.parts.clock.now() - unansweredSince;
    return Math.max(roundTripsMs.least!, silentMs >= 3 * askEveryMs ? silentMs : 0);
  }

  /** The round trip to the leader, or on the leader to the nearest majority of the voters; 0 if it is unknown. */
  get commitDistanceMs(): number {
    const { id: self, leader, configuration } = this.parts.replica;
    const ids = leader === null || leader === self ? configuration.voters : [leader];
    const distances = ids.map((id) => (id === self ? 0 : this.of(id).distanceMs)).sort((a, b) => a - b);
    const ms = distances[Math.floor(ids.length / 2)] ?? 0;
    return Number.isFinite(ms) ? ms : 0;
  }

  /** Whether a reachable member may fill the log with any amount of work. */
  get hasUnboundedWriter(): boolean {
    for (const { introduction, lost } of this.peers.values()) {
      if (introduction !== null && lost === null && introduction.boundsWork !== true) return true;
    }
    return false;
  }

  reachable(id: string): void {
    const peer = this.of(id);
    // The requests of an outage were lost, and are not late.
    if (peer.lost !== null) peer.unansweredSince = Number.POSITIVE_INFINITY;
    peer.lost = null;
  }

  unreachable(id: string, reason: string): void {
    const peer = this.of(id);
    peer.lost = { reason, since: peer.lost?.since ?? this.parts.clock.now() };
  }

  /** Polls the members that have not responded recently, and those to which messages were lost. */
  poll(now: number): void {
    const members = this.parts.replica.others();
    for (const id of this.peers.keys()) if (!members.includes(id)) this.peers.delete(id);
    for (const id of members) {
      const peer = this.of(id);
      if (this.isOutOfReach(id, peer, now)) peer.brokenAt = now;
      const isFresh = peer.lost === null && !peer.seemsSlower && now - peer.respondedAt < refreshEveryMs;
      if (!isFresh && now - peer.askedAt >= askEveryMs) this.ask(id, peer, now);
    }
  }

  /** Sends a changed introduction to every member. */
  introduceAgain(): void {
    for (const id of this.parts.replica.others()) this.ask(id, this.of(id), this.parts.clock.now());
  }

  /** A connection that is replaced at once is no break. A silent link is one, even if the transport reports no loss. */
  private isOutOfReach(id: string, { lost }: Peer, now: number): boolean {
    const { replica, options } = this.parts;
    if (lost !== null && now - lost.since >= options.electionTimeoutMinMs) return true;
    return (statusOf(replica, id, now) ?? 'active') !== 'active';
  }

  private introduced(id: string, introduction: Introduction): void {
    const peer = this.of(id);
    // Only the first introduction of a boot counts, so that a later step of the peer's wall clock does not change its age.
    if (peer.introduction?.startedAt !== introduction.startedAt) {
      peer.bootedAt = this.parts.clock.now() - Math.max(0, introduction.wall - introduction.startedAt);
    }
    peer.introduction = introduction;
    // A request of the peer gives only a lower bound of its clock offset, since the message's delay is unknown.
    if (peer.respondedAt === Number.NEGATIVE_INFINITY) {
      peer.wallOffset = { low: introduction.wall - this.parts.clock.now(), high: Number.POSITIVE_INFINITY };
    }
    this.parts.onIntroduced(id, introduction);
  }

  private ask(id: string, peer: Peer, askedAt: number): void {
    const { peerRpc, clock, self } = this.parts;
    peer.askedAt = askedAt;
    peer.unansweredSince = Math.min(peer.unansweredSince, askedAt);
    peerRpc.ask(id, 'introduce', self(), (introduction: Introduction) => {
      this.introduced(id, introduction);
      peer.respondedAt = clock.now();
      const tripMs = peer.respondedAt - askedAt;
      peer.distanceMs = Math.min(peer.distanceMs, tripMs);
      peer.roundTripsMs.add(tripMs);
      peer.seemsSlower = tripMs > 2 * peer.roundTripsMs.least! + jitterMs;
      peer.unansweredSince = Number.POSITIVE_INFINITY;
      peer.lost = null;
      peer.wallOffset = { low: introduction.wall - peer.respondedAt, high: introduction.wall - askedAt };
      peer.skew.compare(introduction, self(), tripMs);
    });
  }

  private of(id: string): Peer {
    let peer = this.peers.get(id);
    if (peer === undefined) {
      const never = Number.NEGATIVE_INFINITY;
      peer = {
        introduction: null,
        bootedAt: Number.POSITIVE_INFINITY,
        lost: null,
        brokenAt: this.parts.clock.now(),
        askedAt: never,
        respondedAt: never,
        distanceMs: Number.POSITIVE_INFINITY,
        roundTripsMs: new RecentValues(3),
        seemsSlower: false,
        unansweredSince: Number.POSITIVE_INFINITY,
        skew: new ClockSkew(),
        wallOffset: { low: never, high: Number.POSITIVE_INFINITY },
      };
      this.peers.set(id, peer);
    }
    return peer;
  }
}
