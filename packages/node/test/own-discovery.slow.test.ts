import { setTimeout as sleep } from 'node:timers/promises';
import { createNode } from '@raft/config';
import { registryDiscovery } from '@raft/core/discovery';
import { KvStateMachine } from '@raft/kv';
import { expect, it, onTestFinished } from 'vitest';
import { newFolder, quiet } from '../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../src/index.js';

function discoveryIn(entries) {
  let id;
  const backend = {
    async put(node) {
      id = node.id;
      entries.set(id, node);
    },
    remove: async () => void entries.delete(id),
    async view(_, after) {
      if (after !== undefined) await sleep(100);
      return { nodes: [...entries.values()], position: 'latest' };
    },
    async close() {},
  };
  return registryDiscovery(backend, { name: 'a map', refreshIntervalMs: 100 });
}

it("a discovery of one's own takes the settings of a registry", async () => {
  const entries = new Map();
  const discovery = { auto_rejoin: true, remove_unlisted_after: '1h', leave_on_stop: true };
  const config = { ...quiet, bind_addr: '127.0.0.1', bind_port: 0, bootstrap_expect: 4, discovery };
  const [first, leaving] = await Promise.all(
    ['a', 'b', 'c', 'd'].map(async (id) => {
      const member = await joinCluster({
        id,
        dir: newFolder(),
        thread: false,
        discovery: discoveryIn(entries),
        config,
      });
      onTestFinished(() => member.stop({ graceful: false }));
      return member;
    }),
  );
  await leaving.stop();
  await expect.poll(async () => (await first.clusterInfo()).nodes.map(({ id }) => id)).toEqual(['a', 'c', 'd']);
}, 90_000);

it('the rules between those settings still hold', async () => {
  const config = { discovery: { auto_rejoin: true, auto_join: false } };
  const joining = joinCluster({ id: 'a', dir: newFolder(), thread: false, discovery: discoveryIn(new Map()), config });
  await expect(joining).rejects.toThrow('must be false when discovery.auto_join');
});

it('a reload accepts them too', async () => {
  const parts = { storage: { type: 'memory' }, transport: { type: 'memory' }, admin_api: { enabled: false } };
  const config = { node_id: 'a', bootstrap_expect: 1, raft: { apply_timeout: '5s' }, ...parts };
  const node = await createNode(config, { stateMachine: new KvStateMachine(), discovery: discoveryIn(new Map()) });
  onTestFinished(() => node.stop());
  await node.start();
  config.raft.apply_timeout = '6s';
  expect(await node.reload()).toMatchObject({ applied: ['raft.apply_timeout'] });
});
