import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { expect, it, onTestFinished } from 'vitest';
import { etcdServer } from '../src/index.ts';
import { bytes } from './cluster.ts';
import { post } from './gateway.ts';

/** Returns a function that starts one of two members, which keep their storage. */
function twoMembers() {
  const network = new MemoryNetwork();
  const peers = [1, 2].map((port) => ({ id: `n${port}`, address: 'memory', port }));
  const stores = peers.map(() => memoryStorage());
  return async (i: number) => {
    const transport = memoryTransport({ network, port: peers[i].port });
    const node = new RaftNode({
      nodeId: peers[i].id,
      peers,
      stateMachine: new KvStateMachine(),
      storage: stores[i],
      transport,
    });
    const server = etcdServer(node, { port: 0 });
    const stop = () => server.stop().then(() => node.stop({ graceful: false }));
    onTestFinished(stop);
    await Promise.all([node.start(), server.start()]);
    return { node, url: server.url, stop };
  };
}

it('a restarted member shows no key before it knows that Auth was enabled after its snapshot', async () => {
  const start = twoMembers();
  const [first, second] = await Promise.all([start(0), start(1)]);
  const key = bytes('password');
  await expect
    .poll(() => post(first.url, 'kv/put', { key, value: bytes('swordfish') }), { timeout: 30_000 })
    .toMatchObject({ status: 200 });
  await first.node.snapshot();
  await post(first.url, 'auth/user/add', { name: 'root', password: 'a long one' });
  await post(first.url, 'auth/user/grant', { user: 'root', role: 'root' });
  await post(first.url, 'auth/enable');
  await Promise.all([first.stop(), second.stop()]);

  const { url } = await start(0);
  const range = { key, serializable: true };
  const answers = [
    post(url, 'kv/range', range),
    post(url, 'kv/txn', { success: [{ request_range: range }] }),
    post(url, 'maintenance/hashkv'),
  ];
  const status = await post(url, 'maintenance/status');
  expect(status.body).toMatchObject({ dbSize: '1', errors: ['etcdserver: no leader'] });
  await start(1);
  for (const { body } of await Promise.all(answers)) {
    expect(body.message).toMatch(/user name is empty|leader|timed out/);
  }
}, 60_000);

it('a member that restarts alone says that it has no leader, and asks for no upgrade', {
  tags: ['variant'],
  timeout: 60_000,
}, async () => {
  const start = twoMembers();
  const members = await Promise.all([start(0), start(1)]);
  const key = bytes('key');
  await expect.poll(() => post(members[0].url, 'kv/put', { key })).toMatchObject({ status: 200 });
  await Promise.all(members.map(({ stop }) => stop()));

  const { url } = await start(0);
  const answers = await Promise.all([
    post(url, 'kv/range', { key, serializable: true }),
    post(url, 'kv/put', { key }),
    post(url, 'maintenance/status'),
    post(url, 'auth/role/add', { name: 'reader' }),
  ]);
  expect(answers.map(({ body }) => body.message)).toEqual(Array(4).fill('etcdserver: no leader'));
});
