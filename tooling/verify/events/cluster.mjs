/** Three nodes in one process, with an admin server on the leader. */
import { adminServer } from '@raft/admin-http';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { serve } from '../../bench/lib/worker.mjs';

const network = new MemoryNetwork();
const peers = ['a', 'b', 'c'].map((id, n) => ({ id, address: 'memory', port: n + 1 }));
const nodes = peers.map(({ id: nodeId, port }) => {
  const parts = { storage: memoryStorage(), transport: memoryTransport({ network, port }) };
  return new RaftNode({ nodeId, peers, stateMachine: new KvStateMachine(), ...parts });
});

function leader() {
  const node = nodes.find(({ isLeader }) => isLeader);
  if (node === undefined) throw new Error('there is no leader');
  return node;
}

const methods = {
  /** Returns the URL of the admin API. */
  async start() {
    await Promise.all(nodes.map((node) => node.start().then(() => node.barrier())));
    const server = adminServer(leader(), { port: 0 });
    await server.start();
    return server.url;
  },
  /** One write at a time, so that each has its own events. @param {number} durationMs */
  async write(durationMs) {
    const node = leader();
    const { term } = node;
    const before = process.cpuUsage();
    let writes = 0;
    for (const end = performance.now() + durationMs; performance.now() < end; writes++) {
      await node.apply({ type: 'set', key: 'k', value: writes });
    }
    const { user, system } = process.cpuUsage(before);
    const elections = Math.max(...nodes.map((one) => one.term)) - term;
    return {
      writes,
      cpuMicrosPerWrite: (user + system) / writes,
      elections,
      residentMiB: process.memoryUsage.rss() / 2 ** 20,
    };
  },
};

/** @typedef {typeof methods} ClusterMethods */

serve(methods);
