import type { CallOptions, NewMember } from './types.js';

export interface MembershipOptions extends CallOptions {
  /** Compare-and-set: reject with `RAFT_CONFIG_MISMATCH` unless this is the index of the active configuration. */
  readonly expectedIndex?: number;
  /** Runs the leader's checks without changing anything. Default false. */
  readonly dryRun?: boolean;
}

/** For changes that wait until a node has caught up. */
export interface ReachOptions extends MembershipOptions {
  /**
   * How long the node may be unreachable. A new node that has not answered by then is not added (`RAFT_INVALID_PEER`). A member
   * stays a learner (`RAFT_CATCH_UP_TIMEOUT`). Default: 5 000, or `timeoutMs` if that is given.
   */
  readonly reachTimeoutMs?: number;
}

/** The options of `addNode`. */
export type AddNodeOptions = ReachOptions & Pick<NewMember, 'learner' | 'metadata'>;

/** The options of `transferLeadership`. */
export interface TransferOptions extends CallOptions {
  /** Compare-and-set: reject with `RAFT_CONFIG_MISMATCH` unless this member is the leader. */
  readonly expectedLeader?: string;
}

export interface ReadLogOptions {
  /** The first index. Default: the start of the last `limit` entries. */
  readonly from?: number;
  /** Maximum number of entries, 1 to 10,000. Default 100. */
  readonly limit?: number;
}
