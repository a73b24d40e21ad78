import { RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after, clock, until } from '../../../../tooling/vitest/virtual-clock.ts';
import { queue, rateLimit } from '../../src/index.ts';

const hour = 3_600_000;
const delayMs = 60_000;
const limit = { limit: 1, windowMs: delayMs };
const largeLimit = { limit: 100, windowMs: delayMs };

/** Starts a delay of each kind, and returns a check that they all end on time. */
async function startDelays(cluster, namespace = 'team/') {
  const kvOf = () => cluster.kv('a').namespace(namespace);
  const dueAt = clock.now() + delayMs;
  const id = await queue(kvOf(), 'q').push(1, { delayMs });
  await kvOf().set('session', 1, { ttlMs: delayMs });
  await rateLimit(kvOf(), 'small', limit);
  await rateLimit(kvOf(), 'large', { ...largeLimit, cost: 100 });
  async function expectEnded(hasEnded: boolean) {
    expect((await queue(kvOf(), 'q').get(id)).state).toBe(hasEnded ? 'waiting' : 'delayed');
    expect(await kvOf().count('session')).toBe(hasEnded ? 0 : 1);
    expect((await rateLimit(kvOf(), 'small', limit)).allowed).toBe(hasEnded);
    expect((await rateLimit(kvOf(), 'large', largeLimit)).allowed).toBe(hasEnded);
  }
  async function expectOnTime() {
    await after(dueAt - clock.now() - 100);
    await expectEnded(false);
    await after(1_000);
    await expectEnded(true);
  }
  return { expectEnded, expectOnTime };
}

const crashAll = (cluster) => Promise.all(cluster.ids.map((id) => cluster.crash(id)));

const outages = {
  async restart(cluster, ms) {
    await crashAll(cluster);
    await after(ms);
    await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  },
  async 'restart from a snapshot'(cluster, ms) {
    for (const node of cluster.nodes.values()) await node.barrier().then(() => node.snapshot());
    await outages.restart(cluster, ms);
  },
  async restore(cluster, ms) {
    const backup = await cluster.backup();
    await crashAll(cluster);
    await after(ms);
    await cluster.restore(backup);
  },
  async recovery(cluster, ms) {
    await crashAll(cluster);
    await after(ms);
    await RaftNode.recoverCluster({ storage: cluster.storages.get('a'), nodeId: 'a', clock });
    await cluster.start('a');
  },
};

describe.each(Object.entries(outages))('after a %s', (_, outage) => {
  it.each([[['a']], [['a', 'b', 'c']]])(
    'of the members %j, delays end on time, even after an earlier outage',
    async (ids) => {
      await using cluster = await KvCluster.start(ids);
      await outages.restart(cluster, hour);
      const delays = await startDelays(cluster);
      await outage(cluster, 45_000);
      await delays.expectOnTime();
    },
  );

  it('delays that expired during the outage are over at the first read, and new delays are not shortened', async () => {
    await using cluster = await KvCluster.start(['a']);
    const before = await startDelays(cluster);
    await outage(cluster, hour);
    const [since] = await Promise.all([startDelays(cluster, 'other/'), before.expectEnded(true)]);
    await since.expectOnTime();
  });

  it('with data written at application version 3, pending delays still end on time', async () => {
    await using cluster = new KvCluster(['a']);
    const startEarlier = () => cluster.start('a', Object.assign(new KvStateMachine(), { version: 3 }));
    await startEarlier();
    await cluster.kv().set('k', 1);
    await cluster.crash('a');
    await after(hour);
    await startEarlier();
    const delays = await startDelays(cluster);
    await outage(cluster, 45_000);
    await delays.expectOnTime();
  });
});

it('leases and job claims survive an outage', async () => {
  await using cluster = await KvCluster.start(['a']);
  const { id: lease } = await cluster.kv().grant({ ttlMs: 10_000 });
  await cluster.kv().set('held', 1, { lease });
  await queue(cluster.kv(), 'q').push(1);
  await queue(cluster.kv(), 'q').take();
  await outages.restart(cluster, hour);
  expect(await cluster.kv().count('held')).toBe(1);
  expect(await queue(cluster.kv(), 'q').counts()).toMatchObject({ active: 1 });
});

describe.each([hour, -hour])('a clock that is wrong by %i ms', (errorMs) => {
  async function withClocks(ids) {
    const errors = { a: 0, b: 0, c: 0 };
    const clockOf = (id) => ({
      now: () => clock.now(),
      defer: clock.defer.bind(clock),
      setTimer: clock.setTimer.bind(clock),
      wallNow: () => clock.wallNow() + errors[id],
    });
    return { errors, cluster: await KvCluster.start(ids, (id) => ({ clock: clockOf(id) })) };
  }

  async function lead(cluster, id) {
    await until(() => cluster.leader !== undefined);
    if (cluster.leader !== id) await cluster.nodes.get(cluster.leader).transferLeadership(id);
  }

  it('on one of three members makes no delay end early or late across restarts, whichever member is the leader', async () => {
    const { errors, cluster } = await withClocks(['a', 'b', 'c']);
    await using _ = cluster;
    const delays = await startDelays(cluster);
    errors.b = errorMs;
    for (const id of ['a', 'b', 'c', 'b']) {
      await lead(cluster, id);
      await after(1_000);
      await outages.restart(cluster, 10_000);
    }
    await delays.expectOnTime();
  });

  it('on one of three members ends no delay early while only two have restarted, and delays end on time once all three run', async () => {
    const { errors, cluster } = await withClocks(['a', 'b', 'c']);
    await using _ = cluster;
    const delays = await startDelays(cluster);
    await crashAll(cluster);
    await after(45_000);
    errors.b = errorMs;
    await Promise.all([cluster.start('a'), cluster.start('b')]);
    await lead(cluster, 'b');
    await delays.expectEnded(false);
    await cluster.start('c');
    await delays.expectOnTime();
  });

  it('because it was changed while the only member was running makes no delay end early or late after a restart', async () => {
    const { errors, cluster } = await withClocks(['a']);
    await using _ = cluster;
    const delays = await startDelays(cluster);
    errors.a = errorMs;
    await after(1_000);
    await outages.restart(cluster, 45_000);
    await delays.expectOnTime();
  });
});
