/** A node's address, as listed in a registry. */
export interface DiscoveredNode {
  readonly id: string;
  readonly address: string;
  readonly port: number;
  readonly metadata?: Readonly<Record<string, string>>;
}

export type DiscoveryChange =
  | { readonly type: 'added'; readonly node: DiscoveredNode }
  | { readonly type: 'updated'; readonly node: DiscoveredNode }
  | { readonly type: 'removed'; readonly node: DiscoveredNode };

/**
 * Finds the addresses of nodes. It never decides membership: only the replicated configuration does. An unavailable
 * registry is reported with `RAFT_DISCOVERY_UNAVAILABLE` and retried with backoff; the cluster is not affected.
 */
export interface Discovery {
  start(): Promise<void>;
  stop(): Promise<void>;
  /** Registers this node, and keeps the registration alive until `unregister` or `stop`. */
  register(self: DiscoveredNode): Promise<void>;
  unregister(): Promise<void>;
  /**
   * The registered nodes, except this instance's own registration. Another process registered under the same id is
   * included.
   */
  getNodes(): Promise<DiscoveredNode[]>;
  /**
   * Yields changes as they happen, starting with an `added` for every registered node. Ends on `stop` or when `signal`
   * aborts.
   */
  watch(options?: { readonly signal?: AbortSignal }): AsyncIterable<DiscoveryChange>;
}
