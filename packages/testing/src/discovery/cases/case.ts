import type { DiscoveredNode, Discovery } from '@raft/core';
import type { TestRegistry } from '../test-registry.js';

/** A capability or an option of the kit. */
export type Need = 'register' | 'metadata' | 'outage' | 'ttlMs';

/** One guarantee of the contract, and its test. */
export interface Case {
  readonly name: string;
  readonly needs?: Need;
  /** `start` returns another started discovery on the same registry. */
  run(start: () => Promise<Discovery>, registry: TestRegistry): Promise<void>;
}

export function node(id: string, port = 7_000): DiscoveredNode {
  return { id, address: '127.0.0.1', port };
}

export function ids(nodes: readonly DiscoveredNode[]): string[] {
  return nodes.map(({ id }) => id).sort();
}
