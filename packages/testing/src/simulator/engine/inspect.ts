import type { Configuration, RaftNode } from '@raft/core';

/* Read-only views of a node's internals. These are not a stable API; `inspect` throws if they no longer fit. */

export interface PositionView {
  readonly index: number;
  readonly term: number;
}

export interface ProgressView {
  readonly state: 'probe' | 'replicate' | 'snapshot';
  readonly match: number;
  readonly next: number;
  readonly round: number;
  /** The follower's boot in its last response. */
  readonly life: string;
  readonly window: { readonly count: number; readonly bytes: number };
}

export interface LeadershipView {
  readonly progress: ReadonlyMap<string, ProgressView>;
  readonly firstIndex: number;
  /** The newest heartbeat round. */
  readonly round: number;
  readonly uncommittedBytes: number;
  /** A pending leadership transfer; `sent` once the target was told to campaign. */
  readonly transfer: { readonly sent: boolean } | null;
}

export interface ReplicaView {
  readonly options: {
    readonly heartbeatIntervalMs: number;
    readonly loopStallTimeoutMs: number;
    readonly leaderStickinessMs: number;
    readonly promisedStickinessMs: number;
  };
  readonly term: number;
  readonly vote: string | null;
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly leader: string | null;
  /** The last contact with this term's leader, by the node's own clock. */
  readonly leaderHeardAt: number;
  /** The other members have admitted the node in this boot. */
  readonly admitted: boolean;
  readonly commit: number;
  /** The end of the leader lease, by this node's clock. */
  readonly leaseUntil: number;
  readonly installing: PositionView | null;
  readonly leadership: LeadershipView | null;
  readonly log: {
    readonly start: PositionView;
    readonly lastIndex: number;
    /** The log is complete: no acknowledged entry is missing. */
    readonly isWhole: boolean;
    readonly lastTerm: number;
    readonly snapshot: PositionView | null;
    readonly configuration: Configuration;
    readonly configurationIndex: number;
    readonly cache: { readonly bytes: number };
    configurationAt(index: number): { readonly index: number; readonly configuration: Configuration };
    termAt(index: number): number | undefined;
  };
  readonly writes: { readonly durableIndex: number };
}

export interface RuntimeView {
  readonly replica: ReplicaView;
  readonly applied: { readonly current: number };
  readonly sessions: { serialize(): string };
  readonly proposals: { readonly pending: number };
  readonly applier: { readonly awaitsRestore: boolean; readonly restore: unknown };
}

interface NodeInside {
  readonly lifecycle: { readonly runtime: RuntimeView | null } | undefined;
}

/** A node's internals; null until its storage is loaded. */
export function inspect(node: RaftNode): RuntimeView | null {
  const { lifecycle } = node as unknown as NodeInside;
  if (lifecycle === undefined) throw new TypeError('the engine has changed: RaftNode has no lifecycle field');
  return lifecycle.runtime;
}
