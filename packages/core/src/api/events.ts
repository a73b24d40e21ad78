import type { Role } from '../contracts/configuration.js';
import type { OptionChanges } from './tuning.js';

/** What a committed change made of a member. */
export type MembershipAction = 'added' | 'removed' | 'promoted' | 'demoted' | 'updated';

/** How many voters there are, are heard, and have to be. */
export interface QuorumStatus {
  readonly totalNodes: number;
  /** Voters that the leader hears; elsewhere, those that this node reaches. */
  readonly healthyNodes: number;
  readonly required: number;
}

/** The payload of each event. See docs/events.md, which says on which node each is emitted. */
export interface RaftEvents {
  'node.started': Record<string, never>;
  'node.stopped': Record<string, never>;
  'node.joined': { readonly nodeId: string; readonly address: string; readonly port: number };
  'node.left': { readonly nodeId: string };
  /** This node itself cannot go on; or, on the leader, a member has been silent until its status is `failed`. */
  'node.failed': { readonly nodeId: string; readonly error: string };
  /** A member that had failed is heard again. */
  'node.recovered': { readonly nodeId: string };
  'leader.elected': {
    readonly leaderId: string;
    readonly term: number;
    /** Only the winner knows these; null elsewhere. */
    readonly votesReceived: number | null;
    readonly votesTotal: number | null;
    readonly electionDurationMs: number | null;
  };
  'leader.stepdown': { readonly reason: string };
  /** This node has handed leadership over. */
  'leader.transfer': { readonly from: string; readonly to: string };
  'leader.lost': { readonly term: number };
  'role.changed': { readonly from: Role; readonly to: Role; readonly term: number; readonly reason: string };
  'role.follower': { readonly term: number };
  'role.candidate': { readonly term: number };
  'role.leader': { readonly term: number };
  'cluster.formed': { readonly members: readonly string[] };
  /** Another configuration is committed: who takes part, or where somebody is reached. */
  'cluster.updated': { readonly index: number; readonly members: readonly string[] };
  'cluster.quorum.achieved': QuorumStatus;
  'cluster.quorum.lost': QuorumStatus;
  /** One for each member that a committed change has touched. */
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
  /** The checks of an unhealthy node pass again: it is well after `required` such rounds. */
  'health.recovering': { readonly passed: number; readonly required: number };
  /** Options of the running node have other values. */
  'config.updated': { readonly changes: OptionChanges };
  /** `updateConfig` has succeeded, whether or not anything is different. */
  'config.reloaded': { readonly changed: readonly string[] };
  /** A write has not completed for `diskStallTimeoutMs`. A leader has given leadership up. */
  'storage.stalled': { readonly sinceMs: number };
  'storage.failed': { readonly error: string };
  /** The event loop was blocked for `loopStallTimeoutMs` or more. A leader has given leadership up. */
  'loop.stalled': { readonly blockedMs: number };
  /** A client session was silent for its time to live, or memory was short: its commands are refused from now on. */
  'session.expired': { readonly session: string };
}

export type RaftEventType = keyof RaftEvents;

/** One event, as listeners get it. */
export type RaftEvent = {
  [T in RaftEventType]: {
    readonly type: T;
    /** The node that says so. */
    readonly nodeId: string;
    readonly clusterId: string;
    /** Wall-clock milliseconds. */
    readonly timestamp: number;
    readonly data: RaftEvents[T];
  };
}[RaftEventType];
