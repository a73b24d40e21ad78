// @module-tag variant

import { expect, it } from 'vitest';
import { memoryStorage, memoryTransport, RaftNode } from '../../src/index.js';
import { clock } from '../node/support/clock.js';
import { addressOf, TestCluster, until } from '../node/support/cluster.js';

it.each(['lost', 'late'])(
  "a node never follows another cluster's leader, even if the response that identifies that cluster is %s",
  async (what) => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { stabilizationTimeMs: 10 });
    for (let i = 0; i < 2; i++) await (await cluster.leader()).transferLeadership();
    const leader = await cluster.leader();
    for (let i = 0; i < 12; i++) await leader.apply({ add: 1 });
    await cluster.addAbsent('d');
    const storage = memoryStorage();
    const { id: nodeId, address, port } = addressOf('d');
    await RaftNode.bootstrap({ storage, nodeId, address, port });
    cluster.storages.set('d', storage);
    const transport = memoryTransport({ network: cluster.network, port });
    const { send } = transport;
    let asked = 0;
    transport.send = (to, message) => {
      const isFirst = message.type === 'callRequest' && message.method === 'admit' && asked++ === 0;
      if (!isFirst) send.call(transport, to, message);
      else if (what === 'late') clock.setTimer(() => send.call(transport, to, message), 400);
    };
    // The leader would reject a node that has these data when it is added.
    cluster.network.isolate('d');
    const other = await cluster.start('d', { peers: [], transport });
    for (let i = 0; i < 3; i++) await other.apply({ add: 100 });
    cluster.network.heal();
    await until(() => other.state === 'failed');
    expect(other.failure).toMatchObject({ code: 'RAFT_CLUSTER_MISMATCH' });
    expect(cluster.machine('d').total).toBe(300);
  },
);
