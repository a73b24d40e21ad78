import type { DiscoveredNode, Discovery } from '@raft/core';

/** An empty registry, and the means to use it. */
export interface DiscoveryPlace {
  /** Creates an unstarted discovery on this registry, as another process would. */
  create(): Discovery;
  /** Without the capability `register`: adds a node to the registry, or removes it. */
  put?(node: DiscoveredNode): void | Promise<void>;
  remove?(id: string): void | Promise<void>;
}

/** What a registry supports. Tests of unsupported features are listed as skipped. */
export interface DiscoveryCapabilities {
  /** Nodes register themselves. False: the registry is maintained externally, like a DNS zone. Default true. */
  readonly register?: boolean;
  /** It keeps `DiscoveredNode.metadata`. Default true. */
  readonly metadata?: boolean;
}

export interface DiscoveryConformance {
  /** Appears in the names of the tests. */
  readonly name: string;
  readonly capabilities?: DiscoveryCapabilities;
  setup(): DiscoveryPlace | Promise<DiscoveryPlace>;
  /** Called after each test, when everything that was created is stopped. */
  teardown?(place: DiscoveryPlace): void | Promise<void>;
  /**
   * Makes the registry unavailable, and returns a function that brings it back with its entries. Tests that an outage
   * never passes for an empty registry, and that the discovery recovers.
   */
  outage?(place: DiscoveryPlace): (() => unknown) | Promise<() => unknown>;
  /** The time to live of a registration, or 0 if none expires. Tests its renewal, which takes twice this time. */
  readonly ttlMs?: number;
  /**
   * The number of nodes in the test of a long list: choose more than one page of the registry holds. Default 128, or,
   * with a warning, as many as the registry takes in 45 seconds.
   */
  readonly nodes?: number;
  /** How long to wait for something that must happen, such as a change in a watch. Default 30,000. */
  readonly patienceMs?: number;
}
