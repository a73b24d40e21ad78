import type { PeerIdentity } from '../../consensus/state/peer-identity.js';
import type { PeerReport, Place } from '../loop/peer-payloads.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { originOf } from './admission-server.js';

export interface Probe {
  /**
   * The peer's latest response. Null before the first response, after messages to the peer were lost, or if its release
   * is too old to send a report.
   */
  readonly report: PeerReport | null;
  /** The peer has responded, and no message to it was lost since. */
  readonly hasResponded: boolean;
  /** Why messages to the peer are lost; null while they arrive, as far as it is known. */
  readonly loss: string | null;
}

export interface ProbesParts extends ContextWith<'peerRpc'> {
  /** The other members, and the configured and discovered peers. */
  peers(): readonly string[];
  address(): Place;
  dialled(id: string): Place | null;
  held(): PeerReport['held'];
  /** A peer is up, and reports its address. */
  onAsked(from: PeerIdentity, address: Place): void;
  onResponse(id: string, report: PeerReport | null): void;
}

const unknown: Probe = Object.freeze({ report: null, hasResponded: false, loss: null });
/** A peer of the same cluster is polled again after this many minimum election timeouts. */
const refreshEvery = 10;

/**
 * Polls every known peer for the cluster it belongs to: often while they disagree or are starting, otherwise rarely.
 */
export class Probes {
  private readonly probes = new Map<string, Probe>();
  private readonly askedAt = new Map<string, number>();

  constructor(private readonly parts: ProbesParts) {
    parts.peerRpc.on('identify', (from, address: Place): PeerReport => {
      const { replica, held, dialled, onAsked } = parts;
      onAsked(from, address);
      const { leader, options } = replica;
      return {
        origin: originOf(replica),
        incarnation: options.incarnation,
        leader,
        held: held(),
        dials: dialled(from.id),
      };
    });
  }

  of(id: string): Probe {
    return this.probes.get(id) ?? unknown;
  }

  unreachable(id: string, reason: string): void {
    if (this.askedAt.has(id)) this.probes.set(id, { ...unknown, loss: reason });
  }

  /** Sends an `identify` request to each peer for which one is due. Called about once per heartbeat interval. */
  poll(now: number): void {
    const { replica, options, peers, held } = this.parts;
    const ids = peers();
    for (const id of this.askedAt.keys()) if (!ids.includes(id)) this.forget(id);
    const isStarting = !replica.hasCluster || held() !== null;
    for (const id of ids) {
      const { hasResponded, report } = this.of(id);
      const isSettled = hasResponded && (report === null || report.origin === originOf(replica));
      const everyMs = isStarting ? 0 : (isSettled ? refreshEvery : 1) * options.electionTimeoutMinMs;
      if (now - (this.askedAt.get(id) ?? Number.NEGATIVE_INFINITY) >= everyMs) this.ask(id);
    }
  }

  /** Polls the peer now. `then` runs when the response has arrived. */
  ask(id: string, then?: () => void): void {
    const { peerRpc, clock, address, onResponse } = this.parts;
    const answered = (report: PeerReport | null): void => {
      this.probes.set(id, { report, hasResponded: true, loss: null });
      onResponse(id, report);
      then?.();
    };
    this.askedAt.set(id, clock.now());
    peerRpc.ask(id, 'identify', address(), answered, () => answered(null));
  }

  private forget(id: string): void {
    this.askedAt.delete(id);
    this.probes.delete(id);
  }
}
