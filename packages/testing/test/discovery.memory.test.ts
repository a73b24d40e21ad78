import { type DiscoveredNode, MemoryRegistry, memoryDiscovery } from '@raft/core';
import { registryDiscovery } from '@raft/core/discovery';
import { kitRunner } from '../../../tooling/vitest/kit-runner.ts';
import { discoveryConformance } from '../src/discovery/index.js';

discoveryConformance(
  {
    name: 'memory',
    setup() {
      const registry = new MemoryRegistry();
      return { create: () => memoryDiscovery({ registry }) };
    },
  },
  kitRunner,
);

/** An externally maintained registry. */
discoveryConformance(
  {
    name: 'a registry that is only read',
    capabilities: { register: false, metadata: false },
    setup() {
      const nodes = new Map<string, DiscoveredNode>();
      const view = async (_: AbortSignal, after?: string) => {
        if (after !== undefined) await new Promise((resolve) => setTimeout(resolve, 10));
        return { nodes: [...nodes.values()], position: '1' };
      };
      const nothing = async (): Promise<void> => {};
      return {
        create: () => registryDiscovery({ view, put: nothing, remove: nothing, close: nothing }, { name: 'A list' }),
        put: (node) => void nodes.set(node.id, node),
        remove: (id) => void nodes.delete(id),
      };
    },
  },
  kitRunner,
);
