import { lock, queue } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { defineStateMachine } from '@raft/state-machine';
import { describe, expect, it } from 'vitest';
import { createTestCluster } from '../../src/testing/cluster.ts';
import { inVirtualTime, sleep } from '../pairs/world.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';

function sell(state, { steps = [], conditions = [], fails = false }, _entry, { add, require }) {
  for (const step of steps) add(step);
  for (const condition of conditions) require(condition);
  if (fails) throw new Error('sold out');
  return ++state.sold;
}

const shopWith = (commands = {}) =>
  defineStateMachine({
    initial: { sold: 0, stock: [{ name: 'vase' }] },
    commands: { sell, ...commands },
    queries: { sold: (state) => state.sold },
  });
const shop = shopWith();
const count = { type: 'increment', key: 'count' };
const set = (value, rest = {}) => ({ type: 'set', key: 'k', value, ...rest });
const bothOf = async (client, kv) => [(await client.read('sold')).value, (await kv.get('count'))?.value ?? 0];

describe('in a test cluster', () => {
  it("the steps commit in their command's entry, wake a worker, and reach a watch", async () => {
    await using cluster = await createTestCluster({ machines: { shop } });
    const { kv, machines, advance } = cluster;
    const sent = [];
    queue(kv, 'webhooks').work((job) => void sent.push(job.value));
    await advance(1_000);
    const events = kv.watch({ prefix: 'sales/' });
    const first = events.next();
    const stepsOf = (value) => [
      { type: 'append', prefix: 'sales/', value, ttlMs: 600_000 },
      { type: 'push', queue: 'webhooks', value },
      { type: 'push', queue: 'webhooks', value: `${value} again`, delayMs: 60_000 },
    ];
    await expect(machines.shop.apply('sell', { steps: stepsOf('lamp'), fails: true })).rejects.toThrow('sold out');
    const { index } = await machines.shop.apply('sell', { steps: stepsOf('vase') });
    expect((await first).value).toMatchObject({ value: 'vase', version: index });
    await events.return();
    await advance(59_000);
    expect(sent).toEqual(['vase']);
    await advance(600_000);
    expect(sent).toEqual(['vase', 'vase again']);
    expect(await kv.count('sales/')).toBe(0);
  });

  it.each([
    ['a failed condition', { conditions: [{ key: 'count', exists: true }] }, 'RAFT_CONDITION_FAILED'],
    ['a full map', { steps: [count, set('x'.repeat(400_000))] }, 'RAFT_QUOTA_EXCEEDED'],
    ['an expired lease', { steps: [count, set(1, { lease: '7' })] }, 'RAFT_LEASE_EXPIRED'],
    ['an increment of text', { steps: [count, set('a'), { type: 'increment', key: 'k' }] }, 'RAFT_COMMAND_REJECTED'],
    ['a BigInt', { steps: [count, set({ cents: 1n })] }, 'RAFT_COMMAND_REJECTED'],
    ['a step that reads', { steps: [count, { type: 'get', key: 'k' }] }, 'RAFT_COMMAND_REJECTED'],
    ['no condition', { conditions: [undefined] }, 'RAFT_COMMAND_REJECTED'],
    ['a throw after the steps', { fails: true }, 'RAFT_COMMAND_REJECTED'],
  ])('%s changes neither the state nor the map', async (_, payload, code) => {
    await using cluster = await createTestCluster({ machines: { shop } });
    const { kv, machines } = cluster;
    await kv.setLimits({ quotaBytes: 200_000 });
    await expect(machines.shop.apply('sell', { steps: [count], ...payload })).rejects.toMatchObject({ code });
    expect(await bothOf(machines.shop, kv)).toEqual([0, 0]);
  });

  it.each([
    ['a state', (state) => void Object.assign(state, { sold: () => 1 })],
    ['a result', () => new URL('http://localhost')],
    ['a promise', async () => {}],
  ])('%s that cannot be stored takes the steps with it', async (_, rest) => {
    const spoil = (state, _payload, _entry, tx) => {
      tx.add(count);
      return rest(state);
    };
    await using cluster = await createTestCluster({ machines: { shop: shopWith({ spoil }) } });
    await expect(cluster.machines.shop.apply('spoil')).rejects.toMatchObject({ code: 'RAFT_COMMAND_REJECTED' });
    expect(await bothOf(cluster.machines.shop, cluster.kv)).toEqual([0, 0]);
  });

  it("a lock's guard fences a command, also from a namespace", async () => {
    await using cluster = await createTestCluster({ machines: { shop } });
    const held = await lock(cluster.kv.namespace('team/'), 'till');
    const fenced = () => cluster.machines.shop.apply('sell', { conditions: [held.guard] });
    expect((await fenced()).value).toBe(1);
    await held.release();
    await expect(fenced()).rejects.toMatchObject({ code: 'RAFT_CONDITION_FAILED' });
  });

  it('a step has the value that a part of the state had when it was added', async () => {
    const list = ({ stock }, _payload, _entry, tx) => {
      stock.push({ name: 'lamp', note: undefined });
      tx.add(set({ stock }));
      stock[0].name = 'changed';
    };
    await using cluster = await createTestCluster({ machines: { shop: shopWith({ list }) } });
    await cluster.machines.shop.apply('list');
    expect((await cluster.kv.get('k')).value).toStrictEqual({ stock: [{ name: 'vase' }, { name: 'lamp' }] });
  });

  it('a tx cannot be used after its command', async () => {
    let kept;
    const keep = (_state, _payload, _entry, tx) => {
      kept = tx;
    };
    const commands = { keep, use: () => kept.add(count) };
    await using cluster = await createTestCluster({ machines: { shop: shopWith(commands) } });
    await cluster.machines.shop.apply('keep');
    for (const name of ['add', 'require', 'after', 'cancel']) {
      expect(() => kept[name](count)).toThrow(`tx.${name} was called after its command had ended`);
    }
    await expect(cluster.machines.shop.apply('use')).rejects.toThrow('after its command had ended');
    expect(await cluster.kv.get('count')).toBeNull();
  });

  it('a definition in place of the map has no steps, as on a member', async () => {
    await using cluster = await createTestCluster({ stateMachine: shop });
    await expect(shop.client(cluster).apply('sell', { steps: [count] })).rejects.toThrow('tx.add needs the map');
  });
});

describe('on members', () => {
  const on = (size, steps) => () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(size);
      const both = (i = 0) => bothOf(cluster.at(i), new KvClient(cluster.nodes[i]));
      const send = (payload, sequence) =>
        cluster.at(0).apply('sell', payload, sequence && { session: { id: 'till', sequence } });
      const crashInto = async (definition) => {
        await sleep(40);
        await cluster.kill(0);
        await cluster.join(0, definition);
      };
      await steps({ cluster, both, send, crashInto });
    });

  it(
    'a retry writes once, and a crash changes no result',
    on(1, async ({ cluster, both, send, crashInto }) => {
      await cluster.join(0, shop);
      const calls = async () => {
        expect((await send({ steps: [count] }, 1)).value).toBe(1);
        const lost = { steps: [count], conditions: [{ key: 'count', exists: false }] };
        await expect(send(lost, 2)).rejects.toMatchObject({ code: 'RAFT_CONDITION_FAILED' });
        expect(await both()).toEqual([1, 1]);
      };
      await calls();
      await calls();
      await crashInto(shop);
      await calls();
    }),
  );

  it.each([0, 500])('changed code that would replay other steps does not start, %i ms after the command', (ms) =>
    on(1, async ({ cluster, both, send, crashInto }) => {
      await cluster.join(0, shop);
      await send({ steps: [count] });
      await sleep(ms);
      await send({ steps: [count, set(1)] });
      await sleep(ms);
      const changed = (state, { steps }, entry, tx) => sell(state, { steps: steps.slice(0, 1) }, entry, tx);
      await expect(crashInto(shopWith({ sell: changed }))).rejects.toThrow('does not replay its log as before');
      await cluster.join(0, shop);
      expect(await both()).toEqual([2, 2]);
    })(),
  );

  it.each([
    ['its handler', { fails: true }],
    ['the map', { conditions: [{ key: 'none', exists: true }] }],
  ])('a command that %s has rejected stays so under code that accepts it', (_, flaw) =>
    on(1, async ({ cluster, both, send, crashInto }) => {
      await cluster.join(0, shop);
      await expect(send({ steps: [count], ...flaw })).rejects.toThrow();
      await send({ steps: [count] });
      await crashInto(shopWith({ sell: (state, { steps }, entry, tx) => sell(state, { steps }, entry, tx) }));
      expect(await both()).toEqual([1, 1]);
    })(),
  );

  it(
    'a member that installs a snapshot has the same state, map and digest',
    on(3, async ({ cluster, both, send }) => {
      await cluster.joinAll(shop, { trailingLogs: 0 });
      await send({ steps: [count] });
      await cluster.stop(2);
      await sleep(5_000);
      for (let i = 0; i < 20; i++) await send({ steps: [count] });
      for (const i of [0, 1]) await cluster.nodes[i].snapshot();
      await cluster.join(2, shop);
      await send({ steps: [count] });
      expect(await Promise.all(cluster.all.map((i) => both(i)))).toEqual(Array(3).fill([22, 22]));
      expect(cluster.nodes[2].stats().snapshotIndex).toBe(cluster.nodes[0].stats().snapshotIndex);
      for (const node of cluster.nodes) await node.confirmState();
    }),
  );
});

describe('beside a member of an earlier release', () => {
  /** Like release 0.14.0, which has no editions, and so gives a handler no `tx`. */
  function earlier(definition) {
    const create = () => {
      const made = definition.create();
      delete made.stateMachine.raftHooks.editions;
      return made;
    };
    return { ...definition, create };
  }

  it('a command with steps or timers is rejected on every member until the upgrade, and others are applied', () =>
    inVirtualTime(async () => {
      const own = shopWith({
        later: (_state, _payload, _entry, tx) => tx.after(1, 'sell', { steps: [count] }),
        ifPossible: (_state, _payload, _entry, tx) => tx?.add(count),
        plain: (state) => ++state.sold,
      });
      await using cluster = new DeployedCluster(3);
      const all = () => Promise.all(cluster.all.map((i) => bothOf(cluster.at(i), new KvClient(cluster.nodes[i]))));
      await Promise.all(cluster.all.map((i) => cluster.join(i, i === 2 ? earlier(own) : own)));
      for (const type of ['sell', 'later']) {
        const rejected = cluster.at(0).apply(type, { steps: [count] });
        await expect(rejected).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
      }
      for (const type of ['ifPossible', 'plain']) await cluster.at(0).apply(type);
      expect(await all()).toEqual(Array(3).fill([1, 0]));

      await cluster.stop(2);
      await cluster.join(2, own);
      await sleep(5_000);
      for (const type of ['sell', 'later']) await cluster.at(0).apply(type, { steps: [count] });
      await sleep(1_000);
      await Promise.all(cluster.all.map((i) => cluster.kill(i)));
      await cluster.joinAll(own);
      expect(await all()).toEqual(Array(3).fill([3, 2]));
    }));
});
