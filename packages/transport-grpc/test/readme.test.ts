import { memoryStorage, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { expect, it } from 'vitest';
import { importQuickStart, optionsTest, quickStartTest, stubFreePorts } from '../../../tooling/vitest/readme.js';
import { grpcTransport } from '../src/index.js';
import { caller, ForeignClient } from './support/foreign-client.js';

quickStartTest(new URL('..', import.meta.url), ['hello'], async (folder) => {
  await stubFreePorts('PORTS', 3);
  await importQuickStart(folder);
});

it('an empty RequestVote returns the term of a node, as the reference says', async () => {
  const [port = 0] = await stubFreePorts('PORTS', 1);
  const self = { id: 'node-1', address: '127.0.0.1', port };
  const parts = { stateMachine: new KvStateMachine(), storage: memoryStorage() };
  const node = new RaftNode({
    nodeId: self.id,
    peers: [self],
    ...parts,
    transport: grpcTransport({ host: self.address, port }),
  });
  await node.start();
  await node.barrier();
  const client = new ForeignClient(self);
  const { nodeId, clusterId, term } = node.stats();
  const named = { ...caller, cluster_id: clusterId, target_id: nodeId };
  expect(await client.call('RequestVote', { caller: named, request: {} })).toMatchObject({ term, granted: false });
  expect(node.isLeader).toBe(true);
  client.close();
  await node.stop();
});

optionsTest(new URL('..', import.meta.url));
