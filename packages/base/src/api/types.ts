import type { Member, Role } from '../contracts/configuration.js';
import type { Gate } from '../contracts/gate.js';
import type { SnapshotMetadata } from '../contracts/messages.js';

/**
 * - `created`: not started yet.
 * - `starting`: opening storage and transport, restoring the state machine.
 * - `running`: participating, or waiting for its cluster to bootstrap or to admit it.
 * - `stopping`: finishing pending requests and closing.
 * - `stopped`: closed; it cannot be started again.
 * - `failed`: closed after a fatal error, which was logged and is in `failure`.
 */
export type NodeState = 'created' | 'starting' | 'running' | 'stopping' | 'stopped' | 'failed';

export interface CallOptions {
  /** Aborts the call: with the signal's reason if nothing was proposed yet, otherwise with an indeterminate error. */
  readonly signal?: AbortSignal;
  /** Timeout in milliseconds. Default: the node's option for this kind of call. */
  readonly timeoutMs?: number;
}

/**
 * A session id and sequence number, with which a command can be retried safely: later, on another node, or from another
 * process.
 */
export interface SessionCommand {
  /** An id that no other client uses, such as a UUID: 1 to 128 printable ASCII characters without spaces. */
  readonly id: string;
  /** Starts at 1. The same sequence number means the same command. */
  readonly sequence: number;
  /**
   * The responses up to this sequence number are no longer needed. Default `sequence` − 128. A retry in the session of
   * a `ClientSession` or of `@raft/client` acknowledges nothing by default.
   */
  readonly acknowledged?: number;
  /**
   * Rejects the command with `RAFT_SESSION_CONFLICT` if one with a higher sequence number was applied first. It is checked only
   * when every member has feature level 4. Default false.
   */
  readonly inOrder?: boolean;
}

/** The part of `ClientSession` that `apply` uses. */
export interface NumberingSession {
  apply(command: never, options?: ApplyOptions): Promise<ApplyResult<unknown>>;
}

export interface ApplyOptions extends CallOptions {
  /**
   * Applies the command exactly once, however often it is sent. Pass a `ClientSession` of this node, or an id and
   * sequence number.
   */
  readonly session?: NumberingSession | SessionCommand;
  /** `false`: reject with `RAFT_NOT_LEADER` unless this node is the leader. Default: forward to the leader. */
  readonly forward?: boolean;
  /** Fencing: reject with `RAFT_TERM_MISMATCH` if the leader's term differs from this one. */
  readonly term?: number;
  /**
   * Lets a small command overtake those that wait, so that it gets through an overload: for renewals of leases.
   * It is exempt from the order of calls. A command of more than about 3,800 bytes waits like any other. Default false.
   */
  readonly urgent?: boolean;
  /** W3C `traceparent` that travels with the command: see `Observer.traced`. */
  readonly trace?: string;
  /**
   * The caller's id for this request: at most 126 printable ASCII characters without spaces. It is replicated with the
   * command, and every node includes it in its `debug` logs about the command.
   */
  readonly requestId?: string;
}

/** The command was committed at `index` in `term`, and applied on this node with the result `value`. */
export interface ApplyResult<R> {
  readonly value: R;
  readonly index: number;
  readonly term: number;
}

export type Consistency = 'linearizable' | 'lease' | 'bounded' | 'local';

export interface ReadOptions extends CallOptions {
  /**
   * - `linearizable`: reflects every write acknowledged anywhere before the call, on any node. Default.
   * - `lease`: linearizable without a round trip while the leader's lease holds. Leader only; needs
   * `enableLeasedReads`.
   * - `bounded`: no older than `maxStalenessMs`, on any node.
   * - `local`: this node's applied state, which may be stale.
   */
  readonly consistency?: Consistency;
  /** For `bounded`: the maximum staleness relative to the leader. Default 5 000. */
  readonly maxStalenessMs?: number;
  /** Waits until this index is applied here first: read-your-writes with the index of an `apply`. */
  readonly minIndex?: number;
  /** For a server: delays the query until there is room for its answer. */
  readonly gate?: Gate;
}

export interface ReadResult<A> {
  readonly value: A;
  /** This node's applied index when the state machine was queried. */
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
   * `linearizable`, the default: contains every write that any node acknowledged before the call. `local`: this node's
   * applied state; works without a leader.
   */
  readonly consistency?: 'linearizable' | 'local';
}

export interface StopOptions {
  /**
   * Before closing, waits for the holders of locks, leases and jobs and for leader tasks, transfers leadership
   * and waits for pending requests. Default true.
   */
  readonly graceful?: boolean;
  /**
   * Maximum wait for leader tasks, pending requests and the last snapshot of your own state machine together, in
   * milliseconds. By default the first two get 5 000, and the snapshot then gets up to 60 s, unless it makes no progress
   * for 5 s. The leadership transfer may add as much, but at most `electionTimeoutMaxMs`. Closing
   * the storage is not included: if that takes more than 30 s, `stop` rejects with `RAFT_TIMEOUT`. Before these steps,
   * jobs and cron runs get the same time to finish, and the holders of locks and leases get the rest of it, but at least
   * half. Having a learner promoted may also take the same time, but at most 5 s.
   * Leaving the cluster takes at most 12 s, or a `timeoutMs` that is given and is less.
   */
  readonly timeoutMs?: number;
  /**
   * Releases the locks, jobs and leases from `lock`, `take`, `grant` and similar calls this many milliseconds after
   * their signals have aborted, even if they are still in use. Default: never, so anything that its holder has not
   * released in time is left to expire.
   */
  readonly releaseAfterMs?: number;
}

/**
 * Time since the last contact with a member, in minimum election timeouts: less than 1 is `active`, less than 3
 * `inactive`, less than 10 `suspected`, more is `failed`.
 */
export type NodeStatus = 'active' | 'inactive' | 'suspected' | 'failed';

export interface NodeInfo extends Member {
  readonly role: Role;
  readonly suffrage: 'voter' | 'learner';
  /** Set for a learner that is to vote, while the cluster has `maxVoters` voters. */
  readonly waitsForVacancy?: true;
  /** Derived from `lastContactMs`. Always `active` for this node; null if unknown. */
  readonly status: NodeStatus | null;
  /**
   * The highest log index that the member is known to have stored. The leader knows it for every member; other nodes
   * know only their own, and give null for the rest.
   */
  readonly matchIndex: number | null;
  /** Entries behind the leader's log; null if unknown. */
  readonly lag: number | null;
  /** How long the member has been behind; 0 if it is not, null if unknown. */
  readonly lagMs: number | null;
  /**
   * Milliseconds since the last message from the member; null if unknown. The leader tracks all members from its
   * election on. Other nodes track only the leader.
   */
  readonly lastContactMs: number | null;
  /** The member's version of `@raft/core`; null until it has reported it. */
  readonly version: string | null;
  /** The highest feature level that the member's release supports; null until the member has reported it. */
  readonly featureLevel?: number | null;
  /** The URL of the member's admin API; null if it has none or has not reported it. */
  readonly adminUrl: string | null;
  /** The member's `appUrl` option; null when it has none, or has not introduced itself. */
  readonly appUrl?: string | null;
  /** The member's `zone` option; absent when it has none, or has not introduced itself. */
  readonly zone?: string;
  /** The `version` of the member's state machine; null while the member is unreachable. */
  readonly applicationVersion?: number | null;
  /**
   * For each state machine, by name, the version that all processes of this member support. Null while the member is
   * unreachable. Absent whenever `ClusterInfo.machines` is.
   */
  readonly machines?: Readonly<Record<string, number>> | null;
}

/** A state machine of the application, and the progress of its deploy. */
export interface MachineInfo {
  /** The key in the option `machines`, or `stateMachine` for a state machine that replaces the key-value map. */
  readonly name: string;
  /** The cluster's version, as far as this node has applied. 0 until the state machine starts, usually with its first command. */
  readonly version: number;
  /** The highest version that the cluster or a reachable member has. */
  readonly latestVersion: number;
  /**
   * The members that keep the cluster from `latestVersion`: they have older code, or are unreachable. Empty once the
   * cluster has that version.
   */
  readonly heldBackBy: readonly string[];
}

/** A disagreement between the configured or discovered peers and the stored membership. */
export interface ClusterWarning {
  /** Only members of 0.14.0 report `notListed`. */
  readonly kind: 'otherCluster' | 'otherData' | 'notMember' | 'notListed' | 'otherAddress' | 'listsOnlyItself';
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
  /** The number of voters; in a joint configuration, the new voters. */
  readonly clusterSize: number;
  /**
   * Whether this node belongs to a working quorum. On the leader: a majority of the voters is `active` (of both sets in
   * a joint configuration). Elsewhere: the leader is `active`, which implies a quorum unless `checkQuorum` is off.
   * There, false means that this node has no contact with a leader, not that there is none.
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
  /** The highest feature level that every member supports, as far as this node knows. */
  readonly featureLevel: number;
  /** Disagreements between the configured or discovered peers and the stored membership. Absent if there are none. */
  readonly warnings?: readonly ClusterWarning[];
  /** The cluster's application version, as far as this node has applied; see `StateMachine.version`. */
  readonly applicationVersion?: number;
  /**
   * The application's state machines, in the order of their names. Absent if the members run only the key-value map.
   */
  readonly machines?: readonly MachineInfo[];
  /**
   * In a cluster that was made from a backup or by a recovery: the index of its first state. Lower indexes belong to
   * the lost cluster.
   */
  readonly restoredIndex?: number;
}

export interface Stats {
  readonly nodeId: string;
  readonly clusterId: string;
  readonly role: Role;
  readonly state: NodeState;
  /**
   * This node's status: `active`; `suspected` while it runs without a quorum; `inactive` while it is not running; or
   * `failed`.
   */
  readonly status: NodeStatus;
  readonly term: number;
  readonly leaderId: string | null;
  readonly commitIndex: number;
  /** The leader's commit index, while this node's log has not reached it. Absent otherwise. */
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
  /** Wall-clock milliseconds at which the latest snapshot was taken, on this node or its sender; null without one. */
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
  /**
   * The part of `appliedOps` and of `failedOps` that was replayed from this node's log after the start. Rates and metrics
   * leave it out. Absent if nothing was replayed.
   */
  readonly replayedOps?: number;
  readonly replayedFailedOps?: number;
  /** How often the command of a definition's timer was rejected since the start, without the replay. Absent if never. */
  readonly failedTimers?: number;
  /** Commands applied on this node per second, over the last `statsPeriodMs`. */
  readonly operationsPerSecond: number;
  /** The fraction of the last minute's commands that were rejected, 0 to 1. */
  readonly errorRate: number;
  /**
   * From a call of `apply` on this node to its result, over the last one to two `statsPeriodMs`; 0 without calls.
   * Sampled once per write, from its slowest call.
   */
  readonly avgApplyLatencyMs: number;
  readonly applyLatencyP50Ms: number;
  readonly applyLatencyP95Ms: number;
  readonly applyLatencyP99Ms: number;
  /** Storage write latency, over the same window. */
  readonly storageSyncP50Ms: number;
  readonly storageSyncP99Ms: number;
  /** Event-loop delay, over the same window. */
  readonly loopDelayP99Ms: number;
  /** Whether writes are synced to disk; if not, a power cut can lose acknowledged writes. */
  readonly syncWrites: boolean;
  /** Client sessions that are open. */
  readonly sessions: number;
  /** Pending calls of `apply` on this node. */
  readonly inflightProposals: number;
  /** Bytes appended by this leader and not committed. */
  readonly uncommittedBytes: number;
  /** Memory used by cached entries, pending commands and send queues: see `maxMemoryBytes`. */
  readonly memoryBytes: number;
  /** The size of the state, and the size above which it does not grow. Absent unless the state machine has `quotaUsage`. */
  readonly stateBytes?: number;
  readonly quotaBytes?: number;
  /** The share of the store's disk that is in use, from 0 to 1. Absent unless the store has `diskSpace`. */
  readonly diskUsedRatio?: number;
  /** Set while this node rejects writes, because a disk is below its free-space reserve. */
  readonly rejectsWrites?: true;
  readonly uptimeMs: number;
  /** Wall-clock milliseconds; 0 before the start. */
  readonly startedAt: number;
}

/** A snapshot's metadata and id. */
export interface SnapshotInfo extends SnapshotMetadata {
  readonly id: string;
  /** Set if the snapshot is a checkpoint. */
  readonly externalState?: ExternalState;
}

/** The state that a checkpoint leaves out, because a state machine with `persistThrough` keeps it. */
export interface ExternalState {
  /** The state machine's `lastApplied` must be at least this. */
  readonly index: number;
  /** Its size, as the state machine has reported it. */
  readonly bytes: number;
  /** The same in words, for an operator. */
  readonly note: string;
}

/** A member to add. */
export interface NewMember {
  readonly id: string;
  readonly address: string;
  readonly port: number;
  /** Stays a learner until `promoteNode`. Default: it is promoted once it has caught up. */
  readonly learner?: boolean;
  readonly metadata?: Readonly<Record<string, string>>;
}

/** The change is committed; `index` is that of the configuration now in effect. */
export interface MembershipResult {
  readonly index: number;
  /** Set by `replaceNode` if the member was reset, and has not been reached with empty storage yet. */
  readonly pending?: true;
  /** Set by a dry run of `addNode`: the zone of the new node, if it has one. */
  readonly zone?: string;
  /** Set by a dry run of `addNode` if the new node would get no vote, because the cluster has `maxVoters` voters. */
  readonly waitsForVacancy?: true;
}

export interface TransferResult {
  readonly leader: string;
  readonly term: number;
}
