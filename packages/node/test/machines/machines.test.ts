import { clusterAsker } from '@raft/client/internal';
import { queue } from '@raft/coordination';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { defineStateMachine } from '@raft/state-machine';
import { describe, expect, it } from 'vitest';
import { machineNode } from '../../src/machines/client.ts';
import { MapWithMachines } from '../../src/machines/map-with-machines.ts';
import { createTestCluster } from '../../src/testing/cluster.ts';
import { inVirtualTime, sleep } from '../pairs/world.ts';
import Alarm from '../support/alarm.mjs';
import { expectOwnErrors } from '../support/rejections.ts';
import { Seats, seats } from '../support/seats.mjs';

function book(state, cents) {
  state.balance += cents;
  if (state.balance < 0n) throw new Error('overdrawn');
  return state.balance;
}
const first = { initial: { balance: 0n }, commands: { book }, queries: { balance: ({ balance }) => balance } };
const bank = defineStateMachine(first);
const bankWithBonus = defineStateMachine({
  ...first,
  commands: { book, double: (state) => book(state, state.balance) },
  version: 2,
  since: { double: 2 },
  migrate: { 2: (state) => void book(state, 100n) },
});

describe('in a test cluster', () => {
  it.each([
    "a command's type must be set",
    "a command's type must be set, cas or delete",
    "a query's type must be get, range or count",
    "a watch has no field 'type'",
  ])('a rejection with the words of the map is not taken for a missing deploy: %s', async (message) => {
    const reject = (): never => {
      throw new Error(message);
    };
    const strict = defineStateMachine({ initial: {}, commands: { reject }, queries: { reject } });
    await using cluster = await createTestCluster({ machines: { strict } });
    const rejection = { code: 'RAFT_COMMAND_REJECTED', message };
    await expect(cluster.machines.strict.apply('reject')).rejects.toMatchObject(rejection);
    await expect(cluster.machines.strict.read('reject')).rejects.toMatchObject(rejection);
  });

  it('commands of state machines keep value types, report rejections, and stay in order with map writes', async () => {
    await using cluster = await createTestCluster({ machines: { bank, other: bankWithBonus } });
    const { kv, machines } = cluster;
    const [set, booked] = await Promise.all([kv.set('key', 1), machines.bank.apply('book', 5n)]);
    expect(booked).toMatchObject({ value: 5n, index: set.index + 1 });
    await expect(machines.bank.apply('book', -6n)).rejects.toMatchObject({ code: 'RAFT_COMMAND_REJECTED' });
    expect((await cluster.addProcess().machines.bank.read('balance')).value).toBe(5n);
    expect((await machines.other.apply('double')).value).toBe(200n);
  });

  it('a state machine command is applied after the batched queue pushes that were called before it', async () => {
    await using cluster = await createTestCluster({ machines: { bank } });
    const jobs = queue(cluster.kv, 'q');
    const pushed = Promise.all([1, 2, 3].map((n) => jobs.push(n)));
    const { index } = await cluster.machines.bank.apply('book', 5n);
    await pushed;
    expect(await cluster.kv.count('', { revision: index })).toBe(3);
  });

  it('a state machine class supports command validation, timed wake-ups and watches', async () => {
    await using cluster = await createTestCluster({ machines: { alarm: Alarm } });
    const { alarm } = cluster.machines;
    await expect(alarm.apply({ name: 1 })).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
    await alarm.apply({ name: 'tea', afterMs: 60_000 });
    await cluster.kv.set('key', 1, { ttlMs: 30_000 });
    await cluster.advance(59_000);
    expect((await alarm.read()).value).toEqual([]);
    expect(await cluster.kv.get('key')).toBeNull();
    await cluster.advance(2_000);
    expect((await alarm.watch().next()).value.events).toEqual(['tea']);
  });

  it('what a command or query throws is a rejection with its name and code', async () => {
    await using cluster = await createTestCluster({ stateMachine: Seats });
    await using beside = await createTestCluster({ machines: { seats, Seats } });
    for (const client of [beside.machines.seats, beside.machines.Seats, cluster]) await expectOwnErrors(client);
    const reason = new Error('the caller has given up');
    await expect(cluster.read('error', { signal: AbortSignal.abort(reason) })).rejects.toBe(reason);
  });

  it('stateMachine and machines together are rejected, as on a member', async () => {
    await expect(createTestCluster({ stateMachine: bank, machines: { bank } })).rejects.toThrow('takes either');
  });

  it('a stateMachine that a member rejects is rejected', async () => {
    const stateMachine = Object.assign(new Alarm(), { onWake: undefined });
    await expect(createTestCluster({ stateMachine })).rejects.toThrow('both nextWakeTime and onWake');
  });

  it.each(['machines', 'stateMachine'])(
    'with %s, a misspelt option of a call is rejected, as on a member',
    async (form) => {
      await using cluster = await createTestCluster({ [form]: form === 'machines' ? { bank } : bank });
      const client = cluster.machines?.bank ?? bank.client(cluster);
      await expect(client.apply('book', 1n, { timeout: 5 })).rejects.toThrow('timeoutMs');
      await expect(client.read('balance', null, { consistency: 'fast' })).rejects.toMatchObject({
        code: 'RAFT_VALIDATION',
      });
      expect((await client.read('balance')).value).toBe(0n);
    },
  );

  it('the stateMachine option accepts a state machine definition, whose client can then apply commands', async () => {
    await using cluster = await createTestCluster({ stateMachine: bank });
    expect((await bank.client(cluster).apply('book', 2n)).value).toBe(2n);
  });

  it.each([
    [bank, 'such as { bank }'],
    [{ 'a b': bank }, "'a b' is not"],
    [{ bank: './bank.js' }, 'import.meta.url'],
    [{ own: Object.assign(new Alarm(), { lastApplied: () => 0 }) }, 'has lastApplied'],
  ])('wrong machines are rejected (%#)', async (machines, message) => {
    await expect(createTestCluster({ machines })).rejects.toThrow(message);
  });
});

describe('on three members', { tags: ['variant'] }, () => {
  const peers = ['a', 'b', 'c'].map((id, i) => ({ id, address: 'memory', port: i + 1 }));

  const scenario = (steps) => () =>
    inVirtualTime(async () => {
      const network = new MemoryNetwork();
      const stores = peers.map(() => memoryStorage());
      const nodes = [];
      const restored = [];
      async function deploy(i, definition) {
        await nodes[i]?.stop();
        nodes[i] = new RaftNode({
          nodeId: peers[i].id,
          peers,
          stateMachine: definition ? new MapWithMachines({ bank: definition.create() }) : new KvStateMachine(),
          storage: stores[i],
          transport: memoryTransport({ network, port: peers[i].port }),
          trailingLogs: 0,
        });
        nodes[i].on('snapshot.restored', ({ nodeId }) => restored.push(nodeId));
        nodes[i].closed.catch(() => {});
        await nodes[i].start();
        await sleep(5_000);
      }
      const deployAll = (definition) => Promise.all(peers.map((_, i) => deploy(i, definition)));
      const askerOf = (node) => clusterAsker(async () => node.clusterInfo());
      const bankAt = (i) =>
        bankWithBonus.client(machineNode(nodes[i], 'bank', { made: bankWithBonus }, askerOf(nodes[i])));
      try {
        await steps({ nodes, restored, deploy, deployAll, bankAt });
      } finally {
        await Promise.all(nodes.map((node) => node.stop({ graceful: false })));
      }
    });
  const notYet = { code: 'RAFT_UNSUPPORTED_VERSION' };

  it(
    'a newly added state machine rejects calls until it is deployed on every member, and can be removed again until then',
    scenario(async ({ nodes, deploy, deployAll, bankAt }) => {
      await deployAll();
      for (const i of [0, 1]) await deploy(i, bank);
      for (const i of [0, 2]) await expect(bankAt(i).apply('book', 1n)).rejects.toMatchObject(notYet);
      await expect(bankAt(0).read('balance')).rejects.toMatchObject(notYet);
      await nodes[1].snapshot();
      await deploy(1);
      expect(nodes[1].state).toBe('running');
      for (const i of [1, 2]) await deploy(i, bank);
      expect((await bankAt(2).apply('book', 1n)).value).toBe(1n);
    }),
  );

  it(
    "a state machine's version rises once, when every member has the new version",
    scenario(async ({ deploy, deployAll, bankAt }) => {
      await deployAll(bank);
      for (const i of [0, 1]) await deploy(i, bankWithBonus);
      await expect(bankAt(0).apply('double')).rejects.toMatchObject(notYet);
      expect((await bankAt(0).apply('book', 1n)).value).toBe(1n);
      await deploy(2, bankWithBonus);
      await deployAll(bankWithBonus);
      expect((await bankAt(2).apply('double')).value).toBe(202n);
    }),
  );

  it(
    'every member shows the versions, and the error names the members that block an upgrade',
    scenario(async ({ nodes, deploy, deployAll, bankAt }) => {
      const expectShown = (among, machine, versions) => {
        for (const i of among) {
          const info = nodes[i].clusterInfo();
          expect(info.machines).toEqual([{ name: 'bank', ...machine }]);
          expect(info.nodes.map(({ machines }) => machines && (machines.bank ?? 0))).toEqual(versions);
        }
      };
      await deployAll();
      expect(JSON.stringify(nodes[0].clusterInfo())).not.toContain('machines');

      await deploy(0, bank);
      expectShown([0, 1, 2], { version: 0, latestVersion: 1, heldBackBy: ['b', 'c'] }, [1, 0, 0]);
      await expect(bankAt(0).read('balance')).rejects.toThrow('start, b (not deployed), c (not deployed)');
      await expect(bankAt(2).apply('book', 1n)).rejects.toThrow('start, b (not deployed), c (not deployed)');

      await deployAll(bank);
      await nodes[2].stop();
      await sleep(15_000);
      expectShown([0, 1], { version: 0, latestVersion: 1, heldBackBy: [] }, [1, 1, null]);
      await deploy(2, bank);
      await bankAt(0).apply('book', 1n);
      for (const i of [0, 1]) await deploy(i, bankWithBonus);
      expectShown([0, 1, 2], { version: 1, latestVersion: 2, heldBackBy: ['c'] }, [2, 2, 1]);
      await expect(bankAt(1).apply('double')).rejects.toMatchObject({
        message: expect.stringContaining('start, c (1)'),
        details: { machine: 'bank', members: ['c'] },
      });

      await nodes[2].stop();
      await sleep(15_000);
      expectShown([0, 1], { version: 1, latestVersion: 2, heldBackBy: ['c'] }, [2, 2, null]);
      await expect(bankAt(1).apply('double')).rejects.toThrow('start, c (not reached)');

      await deploy(2, bankWithBonus);
      expectShown([0, 1, 2], { version: 2, latestVersion: 2, heldBackBy: [] }, [2, 2, 2]);
    }),
  );

  it(
    'a state machine reaches a lagging member through a snapshot',
    scenario(async ({ nodes, restored, deploy, deployAll, bankAt }) => {
      await deployAll(bankWithBonus);
      await nodes[2].stop();
      for (let i = 0; i < 10; i++) await bankAt(0).apply('book', 1n);
      await sleep(60_000);
      await new KvClient(nodes[0]).set('key', 1);
      await nodes[1].barrier();
      for (const i of [0, 1]) await nodes[i].snapshot();
      await deploy(2, bankWithBonus);
      expect(restored).toEqual(['c']);
      expect((await bankAt(2).apply('double')).value).toBe(220n);
      expect((await new KvClient(nodes[2]).get('key')).value).toBe(1);
    }),
  );

  describe.each(['log', 'snapshot'])('a member whose %s needs a newer state machine', (source) => {
    it.each([['without the state machine'], ['with an earlier version', bank]])(
      'fails when started %s, and has all its data when restarted with the newer state machine',
      (_, older) =>
        scenario(async ({ nodes, deploy, deployAll, bankAt }) => {
          await deployAll(bankWithBonus);
          await bankAt(2).apply('book', 1n);
          if (source === 'snapshot') await nodes[2].snapshot();
          await expect(deploy(2, older).then(() => Promise.reject(nodes[2].failure))).rejects.toThrow(/state machine/);
          await deploy(2, bankWithBonus);
          expect((await bankAt(2).read('balance')).value).toBe(101n);
        })(),
    );
  });
});
