import type { Configuration } from '../contracts/configuration.js';
import type { AddressProblem } from '../contracts/transport.js';
import type { HealthStatus } from './health.js';
import type { CallOptions, ClusterInfo, Stats } from './types.js';

/** A node's connection to another member. */
export interface MemberLink {
  readonly id: string;
  /** Why messages to the member are lost, and for how many milliseconds; null if no loss is known. */
  readonly lost: { readonly reason: string; readonly forMs: number } | null;
  /** As in `PeerTransportStats`; null if the transport collects no metrics. */
  readonly reconnects: number | null;
  readonly queuedBytes: number | null;
  /**
   * The shortest of the last three round trips, which are measured every 10 s and include both event loops. For a link that
   * has turned silent, the time without a response. Null while the member is unreachable.
   */
  readonly roundTripMs: number | null;
  /** As in `PeerTransportStats`. */
  readonly addressProblem?: AddressProblem;
}

/** What a member reports about itself. */
export interface MemberReport {
  /** Wall-clock milliseconds, by the member's clock. */
  readonly at: number;
  readonly stats: Stats;
  /** The cluster as this member sees it. */
  readonly cluster: ClusterInfo;
  /**
   * The member's health. Checks that involve other members are run for this report; the other results are from the last
   * periodic run.
   */
  readonly health: HealthStatus;
  readonly why: string;
  readonly links: readonly MemberLink[];
  /**
   * The latest 20 configurations in the member's log, newest first. The history does not reach back beyond its
   * snapshot.
   */
  readonly configurations: readonly (Pick<Configuration, 'voters' | 'oldVoters' | 'learners'> & {
    readonly index: number;
  })[];
  /** The free and total space of the member's disk; null if its storage does not report them. */
  readonly disk: { readonly freeBytes: number; readonly totalBytes: number } | null;
  /** Reads requested on the member since its start. */
  readonly reads: number;
  /** Milliseconds since the last message from a leader, or since the start; 0 on the leader. */
  readonly leaderSilenceMs: number;
  /** The member's own setting. */
  readonly heartbeatIntervalMs: number;
  /** The requested report sections that the member provides, by name. */
  readonly sections: Readonly<Record<string, unknown>>;
}

export interface MemberReportOptions extends CallOptions {
  /** The sections to include, each with the JSON argument for its provider. See `addReportSection`. */
  readonly sections?: Readonly<Record<string, unknown>>;
}
