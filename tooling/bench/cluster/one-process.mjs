/** Three in-memory members in one process, to measure the engine alone. */
import { setTimeout as sleep } from 'node:timers/promises';
import { serve } from '../lib/worker.mjs';
import { Counter } from './counter.mjs';
import { drive } from './driving.mjs';
import { loadCore } from './parts.mjs';

/** @type {import('./driving.mjs').CounterNode[]} */
let nodes = [];

const methods = {
  /** @param {string} root the checkout whose build is measured */
  async start(root) {
    const { MemoryNetwork, memoryStorage, memoryTransport, RaftNode, rawCodec } = await loadCore(root);
    const network = new MemoryNetwork();
    const peers = [1, 2, 3].map((port) => ({ id: `n${port}`, address: 'memory', port }));
    nodes = peers.map(
      ({ id, port }) =>
        new RaftNode({
          nodeId: id,
          clusterId: 'bench',
          peers,
          codec: rawCodec,
          stateMachine: new Counter(),
          storage: memoryStorage(),
          transport: memoryTransport({ network, port }),
        }),
    );
    await Promise.all(nodes.map((node) => node.start()));
    while (leader() === undefined) await sleep(10);
  },
  /** @param {import('../lib/load.mjs').Load & { bytes: number }} load */
  async load(load) {
    const node = leader();
    return node === undefined ? null : await drive(node, { ...load, operation: 'write' });
  },
};

/** @typedef {typeof methods} OneProcessMethods */

serve(methods);

function leader() {
  return nodes.find((node) => node.isLeader);
}
