/**
 * Full-size checks of bootstrap through discovery.
 *
 *   npm run verify -- discovery [seeds orders starts registries]
 */
import * as engine from '@raft/core';
import { runFormation } from '@raft/testing/simulator';
import * as wire from '@raft/wire';
import { passes, runParts } from '../lib/parts.mjs';

const seedCount = 1_000;

/** @param {{ args: string[], log: (line: string) => void }} context */
export function run({ args, log }) {
  const parts = {
    /** Five initial members out of six nodes in the simulator, with an unreliable registry. */
    async *seeds() {
      let split = 0;
      for (let seed = 1; seed <= seedCount; seed++) {
        const { violation, wasSplit } = await runFormation(seed, { engine, wire });
        split += Number(wasSplit);
        if (violation !== null) log(`seed ${seed}: ${JSON.stringify(violation)}`);
        if (seed % 50 === 0) log(`${seed} of ${seedCount} seeds, ${split} with nodes that disagreed`);
        yield violation === null;
      }
      // Runs without any disagreement would prove little.
      yield split >= seedCount / 50;
    },
    /** The protocol alone, with every message, write, crash and view of the registry in the worst order. */
    async *orders() {
      yield passes('packages/core/test/node/bootstrap/formation', { RAFT_FORMATION_ORDERS: '30000' });
    },
    /** Real processes with each registry, started in any order, one of them killed. */
    async *starts() {
      for (const name of ['static', 'dns', 'consul', 'etcd', 'kubernetes']) {
        yield passes('apps/cluster/test/formation', { RAFT_FORMATION_REGISTRIES: name, RAFT_FORMATION_STARTS: '10' });
      }
    },
    /** Each registry's package against the real server, killed and restarted as well. */
    async *registries() {
      yield passes('packages/discovery-');
    },
  };
  return runParts(parts, args);
}
