import type { Role } from '../contracts/configuration.js';
import type { OptionChanges } from './tuning.js';

/** How a committed configuration change affected a member. */
export type MembershipAction = 'added' | 'removed' | 'promoted' | 'demoted' | 'updated';

/** The quorum as one node sees it. */
export interface QuorumStatus {
  /** All members, including learners. */
  readonly totalNodes: number;
  /**
   * On the leader, the voters with recent contact. Elsewhere, the voters that this node can reach, and at least `required`
   * while it has contact with a leader.
   */
  readonly healthyNodes: number;
  /** The majority of the voters. */
  readonly required: number;
}

/** The payload of each event. See docs/reference/events.md, which says on which node each is emitted. */
export interface RaftEvents {
  'node.started': Record<string, never>;
  'node.stopped': Record<string, never>;
  'node.joined': { readonly nodeId: string; readonly address: string; readonly port: number };
  'node.left': { readonly nodeId: string };
  /** This node has failed; or, on the leader, a member has had no contact for so long that its status is `failed`. */
  'node.failed': { readonly nodeId: string; readonly error: string };
  /** A failed member is reachable again. */
  'node.recovered': { readonly nodeId: string };
  'leader.elected': {
    readonly leaderId: string;
    readonly term: number;
    /** Set only on the node that won the election; null elsewhere. */
    readonly votesReceived: number | null;
    readonly votesTotal: number | null;
    readonly electionDurationMs: number | null;
  };
  'leader.stepdown': { readonly reason: string };
  /** This node has transferred leadership. */
  'leader.transfer': { readonly from: string; readonly to: string };
  'leader.lost': { readonly term: number };
  'role.changed': { readonly from: Role; readonly to: Role; readonly term: number; readonly reason: string };
  'role.follower': { readonly term: number };
  'role.candidate': { readonly term: number };
  'role.leader': { readonly term: number };
  'cluster.formed': { readonly members: readonly string[] };
  /** A new configuration is committed: the membership or an address has changed. */
  'cluster.updated': { readonly index: number; readonly members: readonly string[] };
  'cluster.quorum.achieved': QuorumStatus;
  'cluster.quorum.lost': QuorumStatus;
  /** Emitted once for each member affected by a committed change. */
  'cluster.membership.changed': {
    readonly action: MembershipAction;
    readonly nodeId: string;
    readonly index: number;
    /** The ids of all members. */
    readonly before: readonly string[];
    readonly after: readonly string[];
  };
  'log.appended': { readonly from: number; readonly to: number };
  'log.committed': { readonly from: number; readonly to: number };
  'log.truncated': { readonly from: number; readonly to: number };
  'log.compacted': { readonly to: number };
  'snapshot.started': { readonly index: number };
  'snapshot.completed': {
    readonly index: number;
    readonly term: number;
    readonly bytes: number;
    readonly durationMs: number;
  };
  'snapshot.failed': { readonly error: string };
  'snapshot.restored': { readonly index: number; readonly term: number };
  'health.healthy': Record<string, never>;
  /** The names of the checks that failed. */
  'health.unhealthy': { readonly failed: readonly string[] };
  'health.degraded': { readonly failed: readonly string[] };
  /** The checks of an unhealthy node pass again. The node becomes healthy after `required` such rounds. */
  'health.recovering': { readonly passed: number; readonly required: number };
  /** Options of the running node have changed. */
  'config.updated': { readonly changes: OptionChanges };
  /** `updateConfig` has succeeded, whether or not any value changed. */
  'config.reloaded': { readonly changed: readonly string[] };
  /** A write has been pending for `diskStallTimeoutMs`. If this node was the leader, it has stepped down. */
  'storage.stalled': { readonly sinceMs: number };
  'storage.failed': { readonly error: string };
  /** The event loop was blocked for `loopStallTimeoutMs` or more. If this node was the leader, it has stepped down. */
  'loop.stalled': { readonly blockedMs: number };
  /**
   * A client session was idle for its time to live, or was evicted to save memory. Its commands are rejected from now
   * on.
   */
  'session.expired': { readonly session: string };
}

export type RaftEventType = keyof RaftEvents;

/** An event, as passed to listeners. */
export type RaftEvent = {
  [T in RaftEventType]: {
    readonly type: T;
    /** The node that emitted the event. */
    readonly nodeId: string;
    readonly clusterId: string;
    /** Wall-clock milliseconds. */
    readonly timestamp: number;
    readonly data: RaftEvents[T];
  };
}[RaftEventType];
