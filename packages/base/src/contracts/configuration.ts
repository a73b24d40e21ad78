/** A member of the cluster, voter or learner. */
export interface Member {
  readonly id: string;
  readonly address: string;
  readonly port: number;
  /**
   * The random id of the member's storage, generated at its first start. A wiped node has a different one, so it is not
   * this member. Empty until the first contact with the member.
   */
  readonly incarnation: string;
  readonly metadata?: Readonly<Record<string, string>>;
  /** Marks a learner that any leader promotes to voter once it has caught up. */
  readonly promote?: boolean;
}

/**
 * The cluster membership: a log entry that takes effect when it is appended (thesis 4.1). While `oldVoters` is not null
 * the configuration is joint: elections and commits need a majority of both sets.
 */
export interface Configuration {
  /** Every id that occurs in any of the sets below, sorted by id. */
  readonly members: readonly Member[];
  /** The new (or only) voters, sorted. */
  readonly voters: readonly string[];
  /** The previous voters in a joint configuration, sorted; otherwise null. */
  readonly oldVoters: readonly string[] | null;
  /** Members that receive the log and never vote, sorted. */
  readonly learners: readonly string[];
  /** The last 64 members that were removed and not added again. Their vote requests are ignored (thesis 4.2.3). */
  readonly removed?: readonly string[];
  /** The cluster UUID, generated at bootstrap. It distinguishes clusters that have the same `clusterId`. */
  readonly origin?: string;
}

export type Role = 'follower' | 'candidate' | 'leader' | 'learner';
