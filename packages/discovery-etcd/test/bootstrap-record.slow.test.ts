import { randomUUID } from 'node:crypto';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { etcdDiscovery } from '../src/index.js';
import { administer, etcdName } from './support/real-etcd.js';

const patiently = { timeout: 60_000 };

describe.skipIf((await whyNoService(etcdName)) !== undefined)('the bootstrap record in a real etcd', () => {
  let etcd: Service;
  beforeAll(async () => {
    etcd = await startService(etcdName);
  }, 120_000);
  afterAll(() => etcd.stop());

  /** A cluster `shop` of the nodes a and b, which has written its record. */
  async function shop() {
    const prefix = `/raft/${randomUUID()}/`;
    const key = `${prefix}@shop`;
    const network = new MemoryNetwork();
    const storages = new Map();
    const start = async (nodeId: string, options = {}) => {
      const node = new RaftNode({
        nodeId,
        clusterId: 'shop',
        stateMachine: new KvStateMachine(),
        storage: storages.getOrInsertComputed(nodeId, () => memoryStorage()),
        transport: memoryTransport({ network, port: nodeId.charCodeAt(0) }),
        discovery: etcdDiscovery({ endpoints: [etcd.url], prefix }),
        bootstrapExpect: 2,
        ...options,
      });
      onTestFinished(() => node.stop({ graceful: false }));
      await node.start();
      return node;
    };
    const record = () => administer(etcd, (client) => client.get(key).string());
    const clear = () => administer(etcd, (client) => client.delete().key(key).exec());
    const members = await Promise.all([start('a'), start('b')]);
    await new KvClient(members[0]).set('order', 'paid', { timeoutMs: 60_000 });
    await expect.poll(record, patiently).not.toBe(null);
    return { key, members, start, record, clear, stop: () => Promise.all(members.map((node) => node.stop())) };
  }

  it('new nodes wait for the members that are away, and join them', { timeout: 180_000 }, async () => {
    const { key, start, stop } = await shop();
    await stop();
    const [d] = await Promise.all([start('d'), start('e')]);
    await expect.poll(() => d.why(), patiently).toContain(`the key ${key} in etcd records one`);
    await expect(d.barrier({ timeoutMs: 2_000 })).rejects.toThrow();
    await Promise.all([start('a'), start('b')]);
    expect((await new KvClient(d).get('order', { timeoutMs: 60_000 }))?.value).toBe('paid');
  });

  it('another clusterId starts in the same prefix, and this one after a delete', { timeout: 180_000 }, async () => {
    const { start, stop, clear } = await shop();
    await stop();
    const other = await start('x', { clusterId: 'other', bootstrapExpect: 1 });
    await other.barrier({ timeoutMs: 60_000 });
    await other.stop();
    const d = await start('d', { bootstrapExpect: 1 });
    await expect.poll(() => d.why(), patiently).toContain('records one');
    await clear();
    expect(await new KvClient(d).get('order', { timeoutMs: 60_000 })).toBeFalsy();
  });

  it('a running cluster writes a lost record again', { timeout: 180_000 }, async () => {
    const { record, clear } = await shop();
    const uuid = await record();
    await clear();
    await expect.poll(record, patiently).toBe(uuid);
  });
});
