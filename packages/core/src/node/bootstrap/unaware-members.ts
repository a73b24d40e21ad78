import type { NodeContext } from '../context/context.js';
import { originOf } from '../identity/admission-server.js';
import type { PeerReport } from '../loop/peer-payloads.js';

/** Longer than a restart or an election. */
const longestWaitMs = 60_000;
/** After a longer gap between two reports, the member may have had a leader or a restart in between. */
const longestGapMs = 10_000;

interface Reports {
  /** The first and the last report of another leader; null if there was none. */
  led: { readonly from: number; readonly to: number } | null;
  /** Since when it has reported no leader; null while it has one. */
  leaderlessSince: number | null;
  reportedAt: number;
}

/**
 * The members that do not know this node's id. Such a member has missed this node's addition, or belongs to the original of a
 * test system that has added this node. A member that lags has no other leader for long, because that leader would tell it.
 */
export class UnawareMembers {
  readonly #reports = new Map<string, Reports>();
  readonly #parts: Pick<NodeContext, 'clock' | 'replica'>;

  constructor(parts: Pick<NodeContext, 'clock' | 'replica'>) {
    this.#parts = parts;
  }

  reported(id: string, report: PeerReport | null): void {
    const { clock, replica } = this.#parts;
    // A node of another cluster follows no leader of this one, and needs its messages to learn of the mistake.
    if (report?.origin !== originOf(replica) || report.dials !== null || report.leader === replica.id) {
      this.#reports.delete(id);
      return;
    }
    const now = clock.now();
    const reports = this.#reports.get(id) ?? { led: null, leaderlessSince: null, reportedAt: now };
    if (report.leader !== null || now - reports.reportedAt > longestGapMs) reports.leaderlessSince = null;
    if (report.leader === null) reports.leaderlessSince ??= now;
    else reports.led = { from: reports.led?.from ?? now, to: now };
    reports.reportedAt = now;
    this.#reports.set(id, reports);
  }

  /** Whether the member follows another leader. After it has lost that leader, this holds for as long again, up to a minute. */
  followsAnother(id: string): boolean {
    const led = this.#reports.get(id)?.led ?? null;
    return led !== null && !this.#isLeaderlessFor(id, Math.min(led.to - led.from, longestWaitMs));
  }

  /** Whether the member has had no leader for a minute, so that no other cluster seems to serve it. */
  isAbandoned(id: string): boolean {
    return this.#isLeaderlessFor(id, longestWaitMs);
  }

  /** Forgets the former peers. */
  keep(isPeer: (id: string) => boolean): void {
    for (const id of this.#reports.keys()) if (!isPeer(id)) this.#reports.delete(id);
  }

  #isLeaderlessFor(id: string, ms: number): boolean {
    const reports = this.#reports.get(id);
    return reports?.leaderlessSince != null && reports.reportedAt - reports.leaderlessSince >= ms;
  }
}
