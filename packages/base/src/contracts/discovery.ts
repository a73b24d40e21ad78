/** A node's address, as listed in a registry. */
export interface DiscoveredNode {
  /** 1 to 128 characters of `A-Z a-z 0-9 . _ -`. */
  readonly id: string;
  /** A host name, or an IPv4 or IPv6 address. */
  readonly address: string;
  readonly port: number;
  readonly metadata?: Readonly<Record<string, string>>;
  /** The registry does not know the id, so `id` is a guess. The id that the node at this address states replaces it. */
  readonly isIdGuessed?: boolean;
  /**
   * The registry believes that the node is down. It may still belong to a running cluster, so it is dialled like any
   * other. It is the last choice for an initial member, and counts as unlisted for `removeUnlistedAfterMs`.
   */
  readonly isSuspected?: boolean;
}

/** Describes where a discovery searches. Used in the message of a node that finds too few peers. */
export interface DiscoveryDescription {
  /** Where nodes are searched for, as it should appear at the end of the message "found 1 of 3 nodes in …". */
  readonly where: string;
  /** Advice for an operator whose node finds too few peers, such as `check the service name`. */
  readonly advice: string;
  /** Tells an operator how to remove the registration of a node that no longer exists, such as `delete its file`. */
  readonly removal?: string;
  /**
   * Why the list omits some nodes of the registry, and what the operator should do. While this is set, no cluster is
   * bootstrapped.
   */
  readonly incomplete?: string;
  /** The error of the watch's latest request, while the watch retries by itself. `why()` reports it. */
  readonly failure?: string;
}

/**
 * A durable note in the registry that the cluster exists. While it is set, no node bootstraps a cluster, even if all
 * the nodes that it finds are empty.
 */
export interface BootstrapRecord {
  /** Where the record is kept, in words that log and error messages can include. */
  readonly name: string;
  /**
   * Resolves with the recorded cluster UUID, or null if there is none. Rejects if the registry cannot tell whether
   * there is one.
   */
  read(): Promise<string | null>;
  /** The record outlives this instance and its registration. The same UUID may be written again. */
  write(clusterUuid: string): Promise<void>;
  /** For a registry that several clusters can share: the record of one `clusterId`, which the node then uses instead. */
  of?(clusterId: string): BootstrapRecord;
}

export type DiscoveryChange =
  | { readonly type: 'added'; readonly node: DiscoveredNode }
  | { readonly type: 'updated'; readonly node: DiscoveredNode }
  | { readonly type: 'removed'; readonly node: DiscoveredNode };

/**
 * Finds the addresses of nodes. It never decides membership: only the replicated configuration does. An unavailable
 * registry is reported with `RAFT_DISCOVERY_UNAVAILABLE` and retried with backoff; the cluster is not affected. The node
 * repeats the failed call, also `start`, on the same instance.
 *
 * `discoveryConformance` of `@raft/testing/discovery` checks the rules below. If the registry is maintained externally,
 * like a DNS zone, `register` only tells the instance which entry is its own, and nothing is written or removed.
 */
export interface Discovery {
  /** Called before any other method but `stop`. Several instances can use one registry, also in one process. */
  start(): Promise<void>;
  /**
   * Unregisters, and ends every watch. A second call does nothing. Afterwards, `register` and `getNodes` reject with an
   * error whose `code` is `RAFT_DISCOVERY_UNAVAILABLE`. A node that stops waits about 4 s in all for `unregister` and
   * this call, and ignores their errors.
   */
  stop(): Promise<void>;
  /**
   * Registers this node, and keeps the registration alive until `unregister` or `stop`. It replaces an earlier
   * registration of the id, by this instance or another. Once it resolves, `getNodes` of other instances has the node.
   */
  register(self: DiscoveredNode): Promise<void>;
  /** Once it resolves, `getNodes` of other instances lacks the node. Without a registration, it does nothing. */
  unregister(): Promise<void>;
  /**
   * The registered nodes, healthy or not, except this instance's own registration; `[]` for an empty registry. Another
   * process registered under the same id is included.
   *
   * The list is complete, however many pages the registry needs for it. If it cannot be read, the call rejects: with an
   * empty or partial list, new nodes can form a second cluster.
   *
   * Each id appears once, in any order, even if two share an address. A healthy node is a plain object with exactly the
   * fields that were registered: none is added, not even as `undefined` or as empty `metadata`. A registry that cannot
   * store `metadata` omits it.
   */
  getNodes(): Promise<DiscoveredNode[]>;
  /**
   * Yields the changes of what `getNodes` returns, in order, starting with an `added` for every node in it. A changed
   * registration is an `updated` with the new fields, and one that is gone is a `removed`.
   *
   * A watch ends without an error on `stop` or when `signal` aborts, even while it waits for a change. Several can run
   * at once, and a signal ends only its own. As with an async generator, a second iterator continues the same watch.
   *
   * An outage of the registry is no `removed`. The watch either continues after it, or ends or throws, and the node then
   * begins another.
   */
  watch(options?: { readonly signal?: AbortSignal }): AsyncIterable<DiscoveryChange>;
  /** Describes the search, based on the latest response of the registry. */
  describe?(): DiscoveryDescription;
  readonly bootstrapRecord?: BootstrapRecord;
  /** Set while it uses the default place of a registry that other clusters may share: what to set instead. */
  readonly namingAdvice?: string | undefined;
}
