import type { Member, Role } from '../contracts/configuration.js';
import type { SnapshotMetadata } from '../contracts/messages.js';

/**
 * - `created`: not started yet.
 * - `starting`: opening storage and transport, restoring the state machine.
 * - `running`: takes part, or waits for its cluster to form or to accept it.
 * - `stopping`: settles what is pending and closes.
 * - `stopped`: closed; it is not started again.
 * - `failed`: closed after an error that it could not go on from; the reason was logged and is in `failure`.
 */
export type NodeState = 'created' | 'starting' | 'running' | 'stopping' | 'stopped' | 'failed';

export interface CallOptions {
  /** Aborts the call: with its reason while nothing was proposed, else with an indeterminate error. */
  readonly signal?: AbortSignal;
  /** Milliseconds until the call gives up. Default: the option of the kind of call. */
  readonly timeoutMs?: number;
}

/** A command that its caller numbers, to be able to repeat it: later, through another node, or from another process. */
export interface SessionCommand {
  /** A name that no other client uses, such as a UUID: 1 to 128 printable ASCII characters without spaces. */
  readonly id: string;
  /** From 1; the same number means the same command. */
  readonly sequence: number;
  /** The answers to all commands up to this number are no longer needed. Default `sequence` − 128. */
  readonly acknowledged?: number;
}

/** What `apply` needs of a `ClientSession`. */
export interface NumberingSession {
  apply(command: never, options?: ApplyOptions): Promise<ApplyResult<unknown>>;
}

export interface ApplyOptions extends CallOptions {
  /** Has the command applied exactly once, however often it is sent: by a `ClientSession` of this node, or as numbered. */
  readonly session?: NumberingSession | SessionCommand;
  /** `false`: refuse with `RAFT_NOT_LEADER` unless this node leads. Default: forward to the leader. */
  readonly forward?: boolean;
  /** Fencing: refuse with `RAFT_TERM_MISMATCH` when the leader's term is not this one. */
  readonly term?: number;
  /** W3C `traceparent` that travels with the command: see `Observer.traced`. */
  readonly trace?: string;
  /**
   * The caller's own name for what it does, at most 126 printable ASCII characters without spaces: it travels with the
   * command, and is in the lines that every node writes about it at level `debug`.
   */
  readonly requestId?: string;
}

/** What became of a command: committed at `index` in `term`, applied on this node with the result `value`. */
export interface ApplyResult<R> {
  readonly value: R;
  readonly index: number;
  readonly term: number;
}

export type Consistency = 'linearizable' | 'lease' | 'bounded' | 'local';

export interface ReadOptions extends CallOptions {
  /**
   * - `linearizable`: reflects every write acknowledged anywhere before the call, on any node. Default.
   * - `lease`: as linearizable, without asking anybody, while the leader's lease holds; only on the leader, and only with
   *   `enableLeasedReads`.
   * - `bounded`: no older than `maxStalenessMs`, on any node.
   * - `local`: what this node has applied, which may be old.
   */
  readonly consistency?: Consistency;
  /** For `bounded`: how old the answer may be at most, measured against the leader. Default 5 000. */
  readonly maxStalenessMs?: number;
  /** Waits until this index is applied here first: read-your-writes with the index of an `apply`. */
  readonly minIndex?: number;
}

export interface ReadResult<A> {
  readonly value: A;
  /** The index applied here when the state machine was asked. */
  readonly index: number;
}

export interface SnapshotResult {
  readonly index: number;
  readonly term: number;
  readonly bytes: number;
  /** 0 when a snapshot of this state existed already. */
  readonly durationMs: number;
}

export interface BackupOptions extends CallOptions {
  /**
   * `linearizable`, the default: holds every write that was acknowledged before the call, from any node. `local`: what
   * this node has applied, also when no leader can be asked.
   */
  readonly consistency?: 'linearizable' | 'local';
}

export interface StopOptions {
  /** Waits for what is pending before closing. Default true. */
  readonly graceful?: boolean;
  /**
   * How long to wait at most for a successor, and for what is pending: milliseconds. Default 5 000. Closing the storage comes
   * on top: one that takes more than 30 s hangs, and `stop` rejects with `RAFT_TIMEOUT`.
   */
  readonly timeoutMs?: number;
}

/**
 * How long a member has been silent, in minimal election timeouts: less than 1 is `active`, less than 3 `inactive`, less
 * than 10 `suspected`, more is `failed`.
 */
export type NodeStatus = 'active' | 'inactive' | 'suspected' | 'failed';

export interface NodeInfo extends Member {
  readonly role: Role;
  readonly suffrage: 'voter' | 'learner';
  /** Follows from `lastContactMs`; of this node itself always `active`; null where it is not known. */
  readonly status: NodeStatus | null;
  /** Known on the leader; null elsewhere. */
  readonly matchIndex: number | null;
  /** Entries behind the leader's log; null where it is not known. */
  readonly lag: number | null;
  /** For how long it has been behind, 0 while it is not; null where it is not known. */
  readonly lagMs: number | null;
  /**
   * Milliseconds since this node heard from it: on the leader every other member, from its election on; elsewhere only
   * the leader. Null where it is not known.
   */
  readonly lastContactMs: number | null;
  /** Of `@raft/core` on the member; null until it has introduced itself. */
  readonly version: string | null;
  /** The highest feature level that its release supports; null until it has stated it. */
  readonly featureLevel?: number | null;
  /** Where its administrators' interface is reached; null when it has none, or has not introduced itself. */
  readonly adminUrl: string | null;
}

/** A disagreement between the configured or discovered peers and the stored membership. */
export interface ClusterWarning {
  readonly kind: 'otherCluster' | 'otherData' | 'notMember' | 'notListed' | 'otherAddress';
  readonly peer: string;
  /** `notice`: the configuration is out of date, and the cluster is not affected. */
  readonly level: 'degraded' | 'notice';
  readonly message: string;
  readonly nextStep: string;
}

export interface ClusterInfo {
  readonly id: string;
  readonly leader: string | null;
  readonly term: number;
  readonly nodes: readonly NodeInfo[];
  /** All members, voters and learners. */
  readonly totalNodes: number;
  /** The members whose status is `active`. Only the leader knows; null elsewhere. */
  readonly activeNodes: number | null;
  /** The voters whose status is `active`, out of `clusterSize`. Only the leader knows; null elsewhere. */
  readonly healthyNodes: number | null;
  /** The voters; during a change of them, the new ones. */
  readonly clusterSize: number;
  /**
   * Whether this node belongs to a working quorum. On the leader: a majority of the voters is `active`, during a change
   * of them one of each set. Elsewhere: the leader is `active`, and it gives up without a quorum (unless `checkQuorum`
   * is off); false means that this node hears no leader, not that there is none.
   */
  readonly hasQuorum: boolean;
  /** The majority of `clusterSize`; 0 before there is a cluster. */
  readonly quorumSize: number;
  /** How many of the voters may fail. */
  readonly failureTolerance: number;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly configurationIndex: number;
  readonly inJointConfiguration: boolean;
  /** The highest feature level that every member supports, as far as this node knows. Absent from the first release. */
  readonly featureLevel?: number;
  /** Absent while there are none. */
  readonly warnings?: readonly ClusterWarning[];
}

export interface Stats {
  readonly nodeId: string;
  readonly clusterId: string;
  readonly role: Role;
  readonly state: NodeState;
  /**
   * Of this node: `active`, `suspected` while it runs without a quorum, `inactive` while it does not run, `failed` once it
   * has.
   */
  readonly status: NodeStatus;
  readonly term: number;
  readonly leaderId: string | null;
  readonly commitIndex: number;
  /** What a leader has reported as committed, while this node still lacks a part of it. Absent otherwise. */
  readonly leaderCommitIndex?: number;
  readonly lastApplied: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  readonly firstLogIndex: number;
  readonly logEntries: number;
  /** Bytes of the log, without snapshots. */
  readonly logSize: number;
  readonly snapshotIndex: number;
  readonly snapshotTerm: number;
  /** Snapshots taken or installed since the start. */
  readonly snapshotsTotal: number;
  /** Wall-clock milliseconds at which the latest snapshot was taken, here or where it came from; null without one. */
  readonly lastSnapshotAt: number | null;
  /** As in `ClusterInfo`. */
  readonly clusterSize: number;
  readonly healthyNodes: number | null;
  readonly hasQuorum: boolean;
  /** Elections won and lost by this node since the start. */
  readonly leaderElections: number;
  readonly electionsFailed: number;
  /** Commands applied on this node since the start, and how many of them the state machine rejected. */
  readonly appliedOps: number;
  readonly failedOps: number;
  /** Commands applied on this node per second, over the last `statsPeriodMs`. */
  readonly operationsPerSecond: number;
  /** The share of the last minute's commands that were rejected, 0 to 1. */
  readonly errorRate: number;
  /**
   * From a call of `apply` on this node to its result, over the last `statsPeriodMs` or twice that; 0 when there was none.
   * Measured once for each write, by the call that waited longest.
   */
  readonly avgApplyLatencyMs: number;
  readonly applyLatencyP50Ms: number;
  readonly applyLatencyP95Ms: number;
  readonly applyLatencyP99Ms: number;
  /** How long the storage takes for a write, over the same time. */
  readonly storageSyncP50Ms: number;
  readonly storageSyncP99Ms: number;
  /** How late the event loop gets to a timer, over the same time. */
  readonly loopDelayP99Ms: number;
  /** Whether writes wait for the disk; if not, a power cut can lose acknowledged ones. */
  readonly syncWrites: boolean;
  /** Client sessions that are open. */
  readonly sessions: number;
  /** Calls of `apply` on this node that have not settled. */
  readonly inflightProposals: number;
  /** Bytes appended by this leader and not committed. */
  readonly uncommittedBytes: number;
  /** Memory that recent entries, callers' commands and what waits to be sent take: see `maxMemoryBytes`. */
  readonly memoryBytes: number;
  readonly uptimeMs: number;
  /** Wall-clock milliseconds; 0 before the start. */
  readonly startedAt: number;
}

/** What a snapshot is, and a name for it. */
export interface SnapshotInfo extends SnapshotMetadata {
  readonly id: string;
}
