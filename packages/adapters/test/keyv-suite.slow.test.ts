// Keyv's own conformance suite, which exists only for Keyv 5. It lets keys expire in real time, so it runs on a real member.
import keyvTestSuite, { keyvIteratorTests } from '@keyv/test-suite';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import Keyv from 'keyv-5';
import * as vitest from 'vitest';
import { KeyvRaft } from '../src/keyv.ts';

const node = new RaftNode({
  nodeId: 'a',
  peers: [{ id: 'a', address: 'memory', port: 1 }],
  stateMachine: new KvStateMachine(),
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
vitest.beforeAll(() => node.start());
vitest.afterAll(() => node.stop());

for (const suite of [keyvTestSuite, keyvIteratorTests]) suite(vitest, Keyv, () => new KeyvRaft(new KvClient(node)));
