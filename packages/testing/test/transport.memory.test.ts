import { MemoryNetwork, memoryTransport } from '@raft/core';
import { kitRunner } from '../../../tooling/vitest/kit-runner.ts';
import { transportConformance } from '../src/transport/index.js';

transportConformance(
  {
    name: 'memory',
    setup() {
      const network = new MemoryNetwork();
      return { create: ({ port }) => memoryTransport({ network, port }) };
    },
    capabilities: {
      tcp: false,
      connections: false,
      ownIdRefused: false,
      lanes: false,
      messageLimit: false,
      clusterSecret: false,
    },
  },
  kitRunner,
);
