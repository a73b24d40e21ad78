import { readFileSync } from 'node:fs';
import { memoryStorage, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { expect, it } from 'vitest';
import { quickStartTest, stubFreePorts } from '../../../tooling/vitest/readme.js';
import { grpcTransport } from '../src/index.js';
import { caller, ForeignClient } from './support/foreign-client.js';

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');

quickStartTest(new URL('..', import.meta.url), () => stubFreePorts('PORTS', 3).then(() => import('./quick-start.js')), [
  'hello',
]);

it('an empty RequestVote returns the term of a node, as the README says', async () => {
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

it('the README describes the shared options as the TCP transport does', () => {
  const rows = (path: string) => read(path).match(/^\| `\w+` .*$/gm) ?? [];
  const [own, others] = [rows('../README.md'), rows('../../transport-tcp/README.md')].map((all) =>
    all.map((row) => row.replace(/ +/g, ' ')),
  );
  expect(own?.filter((row) => !row.startsWith('| `reflection`'))).toStrictEqual(others);
});
