import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Case, ids, node } from './case.js';

export const registrationCases: readonly Case[] = [
  {
    name: 'finds no nodes at first',
    async run(start) {
      assert.deepEqual(await (await start()).getNodes(), []);
    },
  },
  {
    name: 'shows a registered node with all its fields to others, but not to itself',
    needs: 'metadata',
    async run(start) {
      const a = await start();
      const b = await start();
      await a.register({ ...node('a', 7_001), metadata: { zone: 'one' } });
      assert.deepEqual(await b.getNodes(), [{ ...node('a', 7_001), metadata: { zone: 'one' } }]);
      assert.deepEqual(await a.getNodes(), []);
    },
  },
  {
    name: 'shows every node once',
    async run(start) {
      const all = await Promise.all(['a', 'b', 'c'].map(start));
      for (const [i, discovery] of all.entries()) await discovery.register(node('abc'[i]!, 7_001 + i));
      assert.deepEqual(ids(await all[0]!.getNodes()), ['b', 'c']);
      assert.deepEqual(ids(await all[2]!.getNodes()), ['a', 'b']);
    },
  },
  {
    name: 'treats a second registration as a change of address',
    async run(start) {
      const a = await start();
      const b = await start();
      await a.register(node('a', 7_001));
      await a.register(node('a', 7_002));
      assert.deepEqual(
        (await b.getNodes()).map(({ port }) => port),
        [7_002],
      );
    },
  },
  {
    name: 'shows a node another registration with its id',
    needs: 'register',
    async run(start) {
      const a = await start();
      const b = await start();
      await a.register(node('a', 7_001));
      await b.register(node('a', 7_002));
      assert.deepEqual(await a.getNodes(), [node('a', 7_002)]);
    },
  },
  {
    name: 'drops a node that unregisters, and ignores unregistering without a registration',
    async run(start) {
      const a = await start();
      const b = await start();
      await b.unregister();
      await a.register(node('a'));
      await a.unregister();
      assert.deepEqual(await b.getNodes(), []);
      await a.unregister();
    },
  },
  {
    name: 'drops a node that stops',
    needs: 'register',
    async run(start) {
      const a = await start();
      const b = await start();
      await a.register(node('a'));
      await a.stop();
      assert.deepEqual(await b.getNodes(), []);
    },
  },
  {
    name: 'removes only its own registration when it stops',
    async run(start, registry) {
      await registry.add(node('a'));
      await (await registry.add(node('b', 7_001))).stop();
      const found = ids(await (await start()).getNodes());
      assert.ok(found.includes('a'), 'a running node is no longer listed');
    },
  },
  {
    name: 'tells nodes apart that share an address, or the beginning of their ids',
    async run(start, registry) {
      const first = await registry.add(node('n1'));
      await registry.add(node('n10'));
      const reader = await start();
      assert.deepEqual(ids(await reader.getNodes()), ['n1', 'n10']);
      assert.deepEqual(ids(await first.getNodes()), ['n10']);
      await first.unregister();
      assert.deepEqual(ids(await reader.getNodes()), ['n10']);
    },
  },
  {
    name: 'keeps any id, host name and IPv6 address as it was registered',
    needs: 'register',
    async run(start, registry) {
      const nodes = [
        { id: '007', address: '::1', port: 65_535 },
        { id: 'Node_1.eu-west'.padEnd(128, 'x'), address: 'localhost', port: 7_000 },
      ];
      for (const one of nodes) await registry.add({ ...one });
      const found = await (await start()).getNodes();
      assert.deepEqual(
        found.toSorted((a, b) => b.port - a.port),
        nodes,
      );
    },
  },
  {
    name: 'shows a registration at once to an instance that has listed before',
    async run(start, registry) {
      const reader = await start();
      await reader.getNodes();
      await registry.add(node('a'));
      assert.deepEqual(ids(await reader.getNodes()), ['a']);
    },
  },
  {
    name: 'lists a node that has restarted without unregistering once, at its new address',
    needs: 'register',
    async run(start, registry) {
      const reader = await start();
      await registry.add(node('a', 7_002));
      await registry.add(node('a', 7_001));
      assert.deepEqual(await reader.getNodes(), [node('a', 7_001)]);
    },
  },
  {
    name: 'renews the latest registration beyond its time to live, until unregister',
    needs: 'ttlMs',
    async run(start, registry) {
      const a = await registry.add(node('a', 7_001));
      await a.register(node('a', 7_002));
      await (await registry.add(node('b'))).unregister();
      await sleep(2 * (registry.options.ttlMs ?? 0));
      const found = await (await start()).getNodes();
      assert.deepEqual(
        found.map(({ id, port }) => `${id} ${port}`),
        ['a 7002'],
      );
    },
  },
  {
    name: 'keeps its bootstrap record, if it has one, after the writer has stopped',
    async run(start, registry) {
      const a = await registry.add(node('a'));
      const b = await start();
      if (a.bootstrapRecord === undefined) return;
      assert.equal(await b.bootstrapRecord?.read(), null);
      // Every member writes the record.
      for (const _ of ['once', 'again']) await a.bootstrapRecord.write('a-cluster');
      await a.unregister();
      await a.stop();
      assert.equal(await b.bootstrapRecord?.read(), 'a-cluster');
      assert.deepEqual(await b.getNodes(), []);
    },
  },
  {
    name: 'stops without having been started',
    run: (_, registry) => registry.create().stop(),
  },
  {
    name: 'can be stopped twice, and rejects with a clear error afterwards',
    async run(start) {
      const a = await start();
      await a.stop();
      await a.stop();
      await assert.rejects(a.getNodes(), { code: 'RAFT_DISCOVERY_UNAVAILABLE' });
      await assert.rejects(a.register(node('a')), { code: 'RAFT_DISCOVERY_UNAVAILABLE' });
    },
  },
];
