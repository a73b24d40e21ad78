import { queue } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { defineStateMachine } from '@raft/state-machine';
import { describe, expect, it, vi } from 'vitest';
import { createTestCluster } from '../../src/testing/cluster.ts';
import { inVirtualTime, sleep } from '../pairs/world.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';

const commands = {
  /** Each call is the name of a method of `tx`, and its arguments. */
  plan(_state, calls, _entry, tx) {
    for (const [method, ...args] of calls) tx[method](...args);
  },
  ring: ({ rung }, name) => void rung.push(name),
  fail({ rung }, name, _entry, tx) {
    rung.push(name);
    tx.after(1, 'ring', name);
    throw new Error('broken bell');
  },
};
const bellsWith = (own = commands, rest = {}) =>
  defineStateMachine({ initial: { rung: [] }, commands: own, queries: { rung: ({ rung }) => rung }, ...rest });
const bells = bellsWith();
const ring = (ms, name, key = undefined) => ['after', ms, 'ring', name, { key }];

async function start(more = {}) {
  const cluster = await createTestCluster({ machines: { bells: bellsWith({ ...commands, ...more }) } });
  const { bells: client } = cluster.machines;
  const plan = (...calls) => client.apply('plan', calls);
  const rungAfter = async (ms) => {
    await cluster.advance(ms);
    return (await client.read('rung')).value;
  };
  return Object.assign(cluster, { plan, rungAfter });
}

describe('in a test cluster', () => {
  it('timers run once and on time, those of one time in the order of their making', async () => {
    await using cluster = await start();
    await cluster.plan(ring(2_000, 'late'), ring(1_000, 'z', 'z'), ring(1_000, 'a', 'a'), ring(0, 'now'));
    await cluster.plan(ring(1_000, 'm'));
    expect(await cluster.rungAfter(999)).toEqual(['now']);
    expect(await cluster.rungAfter(1)).toEqual(['now', 'z', 'a', 'm']);
    expect(await cluster.rungAfter(86_400_000)).toEqual(['now', 'z', 'a', 'm', 'late']);
  });

  it('a key replaces or cancels its pending timer, also within one command or one wake-up', async () => {
    await using cluster = await start();
    await cluster.plan(ring(10, 'replaced', 'a'), ring(10, 'cancelled', 'b'), ring(10, 'brief', 'c'), ['cancel', 'c']);
    await cluster.plan(ring(20, 'replacement', 'a'), ['cancel', 'b'], ['cancel', 'unknown'], ['cancel', '0']);
    await cluster.plan(['after', 30, 'plan', [['cancel', 'd']]], ring(30, 'overtaken', 'd'));
    expect(await cluster.rungAfter(1_000)).toEqual(['replacement']);
  });

  it('a rejected command sets and cancels no timer', async () => {
    await using cluster = await start();
    await cluster.plan(ring(10, 'kept', 'a'));
    const rejected = cluster.plan(['cancel', 'a'], ring(10, 'lost'), ['require', { key: 'none', exists: true }]);
    await expect(rejected).rejects.toMatchObject({ code: 'RAFT_CONDITION_FAILED' });
    expect(await cluster.rungAfter(1_000)).toEqual(['kept']);
  });

  it('a payload keeps its types, and the value that it had when the timer was set', async () => {
    const remember = ({ rung }, _payload, _entry, tx) => {
      rung.push({ at: new Date(5), cents: new Map([['a', 1n]]) });
      tx.after(10, 'ring', rung[0]);
      rung.pop().cents.clear();
    };
    await using cluster = await start({ remember });
    await cluster.machines.bells.apply('remember');
    expect(await cluster.rungAfter(10)).toEqual([{ at: new Date(5), cents: new Map([['a', 1n]]) }]);
  });

  it('a payload may hold an object twice', async () => {
    await using cluster = await start();
    const twice = Array(2).fill({ n: 1 });
    await cluster.plan(ring(10, twice), ring(10, twice));
    expect(await cluster.rungAfter(10)).toEqual([twice, twice]);
  });

  it.each([
    ...[null, undefined, 1.5, -1, Number.NaN, Number.POSITIVE_INFINITY, '5', 5n, {}, new Date(5)].map((ms) => [
      ['after', ms, 'ring'],
      'tx.after takes whole milliseconds',
    ]),
    ...['rung', 'constructor', null, ['ring']].map((name) => [['after', 1, name], 'one of plan, ring, fail']),
    ...[null, 7, '', {}].map((key) => [ring(1, 'a', key), 'the key of a timer must be a string']),
    ...[null, 'key', new Map()].map((options) => [['after', 1, 'ring', 'a', options], 'an object such as { key }']),
    [['after', 1, 'ring', 'a', { id: 'a' }], 'no option id'],
    [['cancel', undefined], 'the key of a timer must be a string'],
  ])('the wrong call number %# rejects its command', async (call, message) => {
    await using cluster = await start();
    await expect(cluster.plan(ring(1, 'first'), call)).rejects.toThrow(message);
    expect(await cluster.rungAfter(1_000)).toEqual([]);
  });

  it("a timer's command can push a job, which wakes a worker", async () => {
    await using cluster = await start();
    const sent = [];
    queue(cluster.kv, 'webhooks').work((job) => void sent.push(job.value));
    const later = (value) => ['after', 60_000, 'plan', [['add', { type: 'push', queue: 'webhooks', value }]]];
    await cluster.plan(later('a'), later('b'));
    await cluster.advance(60_000);
    expect(sent).toEqual(['a', 'b']);
  });

  it('the failure of a timer is a warning of the process', async () => {
    using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    await using cluster = await start();
    await cluster.plan(['after', 10, 'fail']);
    expect(await cluster.rungAfter(1_000)).toEqual([]);
    expect(warn.mock.calls).toEqual([
      [
        expect.stringContaining('broken bell'),
        { type: 'RaftTimerWarning', detail: expect.stringContaining('timers.test.ts') },
      ],
    ]);
  });

  it('a timer of 0 ms that sets itself again lets time pass, and keys expire', async () => {
    const spin = ({ rung }, _payload, { clusterTime }, tx) => {
      rung.push(clusterTime);
      tx.after(0, 'spin');
    };
    await using cluster = await start({ spin });
    await cluster.kv.set('brief', 1, { ttlMs: 50 });
    await cluster.plan(['after', 0, 'spin']);
    const times = await cluster.rungAfter(100);
    expect(new Set(times).size).toBe(times.length);
    expect(times.length).toBeGreaterThanOrEqual(50);
    expect(await cluster.kv.get('brief')).toBeNull();
  });

  it('a timer whose steps do not fit waits until the map has room, and others go on', async () => {
    using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    await using cluster = await start();
    await cluster.kv.setLimits({ quotaBytes: 200_000 });
    const large = ['add', { type: 'append', prefix: 'large/', value: 'x'.repeat(400_000) }];
    await cluster.plan(['after', 10, 'plan', [large, ring(1, 'stored')]], ring(20, 'other'));
    expect(await cluster.rungAfter(600_000)).toEqual(['other']);
    const delays = warn.mock.calls.map(([message]) => Number(/runs again in (\d+) ms/.exec(message)[1]) / 1_000);
    expect(delays.slice(0, 8)).toEqual([1, 2, 4, 8, 16, 32, 60, 60]);
    await cluster.kv.setLimits({ quotaBytes: 2_000_000 });
    expect(await cluster.rungAfter(60_001)).toEqual(['other', 'stored']);
    await cluster.advance(600_000);
    expect(await cluster.kv.count('large/')).toBe(1);
  });

  it('a timer that runs again gets its payload as it was set, whatever its handler did to it', async () => {
    using _warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    const store = ({ rung }, names, _entry, tx) => {
      rung.push(names.shift());
      tx.add({ type: 'set', key: 'large', value: 'x'.repeat(400_000) });
    };
    await using cluster = await start({ store });
    await cluster.kv.setLimits({ quotaBytes: 200_000 });
    await cluster.plan(['after', 10, 'store', ['first', 'second']]);
    expect(await cluster.rungAfter(10)).toEqual([]);
    await cluster.kv.setLimits({ quotaBytes: 2_000_000 });
    expect(await cluster.rungAfter(1_000)).toEqual(['first']);
  });

  it.each([
    [100, 0],
    [2, 500],
  ])('an entry runs %i timers that have %i steps each', async (perEntry, steps) => {
    const note = ({ rung }, _payload, { index }, tx) => {
      rung.push(index);
      for (let i = 0; i < steps; i++) tx.add({ type: 'increment', key: 'n' });
    };
    await using cluster = await start({ note });
    await cluster.plan(...Array.from({ length: 3 * perEntry }, () => ['after', 10, 'note']));
    const entries = Map.groupBy(await cluster.rungAfter(10), (index) => index);
    expect([...entries.values()].map(({ length }) => length)).toEqual([perEntry, perEntry, perEntry]);
  });
});

describe.each(['machines', 'stateMachine'])('on members with %s', (form) => {
  const on = (size, steps) => () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(size, form);
      const plan = (...calls) => cluster.at(0).apply('plan', calls);
      const rung = async (i = 0) => (await cluster.at(i).read('rung')).value;
      await steps({ cluster, plan, rung });
    });

  it(
    'each timer runs once, across a change of leader, a crash and a snapshot',
    on(3, async ({ cluster, plan, rung }) => {
      await cluster.joinAll(bells, { trailingLogs: 0 });
      const names = Array.from({ length: 30 }, (_, i) => i);
      await plan(...names.map((i) => ring(1_000 * i, i)));
      await sleep(3_000);
      const leader = cluster.nodes.findIndex((node) => node.isLeader);
      await cluster.kill(leader);
      await sleep(10_000);
      for (const i of cluster.all) if (i !== leader) await cluster.nodes[i].snapshot();
      await cluster.join(leader, bells);
      await sleep(30_000);
      expect(await Promise.all(cluster.all.map((i) => rung(i)))).toEqual([names, names, names]);
    }),
  );

  it(
    'timers of one time do not wait for heartbeats',
    on(1, async ({ cluster, plan, rung }) => {
      await cluster.join(0, bells, {
        heartbeatIntervalMs: 500,
        electionTimeoutMinMs: 2_000,
        electionTimeoutMaxMs: 4_000,
      });
      await plan(...Array.from({ length: 2_000 }, (_, i) => ring(1_000, i)));
      await sleep(2_500);
      expect(await rung()).toHaveLength(2_000);
    }),
  );

  it(
    'a timer whose command throws ends without a change, and is logged and counted once',
    on(1, async ({ cluster, plan, rung }) => {
      const errors = [];
      const quiet = () => {};
      const logger = { debug: quiet, info: quiet, warn: quiet, error: (...line) => errors.push(line) };
      await cluster.join(0, bells, { logger });
      await plan(...Array.from({ length: 50 }, (_, i) => ['after', 10, 'fail', i, { key: `k${i}` }]), ring(10, 'next'));
      await sleep(5_000);
      expect(await rung()).toEqual(['next']);
      expect(cluster.nodes[0].stats().failedTimers).toBe(50);
      expect(errors[0]).toMatchObject([
        { command: 'fail', key: 'k0', err: { stack: expect.stringContaining('timers.test.ts') } },
        expect.stringMatching(/'fail' of a timer of the state machine 'seats' was rejected: broken bell/),
      ]);
      await cluster.kill(0);
      await cluster.join(0, bells, { logger });
      expect([errors.length, cluster.nodes[0].stats().failedTimers]).toEqual([10, undefined]);
    }),
  );

  it(
    'changed code under which a failed timer would succeed does not start after a crash',
    on(1, async ({ cluster, plan }) => {
      await cluster.join(0, bells);
      await plan(['after', 10, 'fail']);
      await sleep(60);
      await cluster.kill(0);
      const repaired = bellsWith({ ...commands, fail: commands.ring });
      await expect(cluster.join(0, repaired)).rejects.toThrow('does not replay its log as before');
    }),
  );

  it(
    "code that lacks a pending timer's command does not start, and does once the timer has run",
    on(1, async ({ cluster, plan, rung }) => {
      const without = bellsWith({ plan: commands.plan });
      await cluster.join(0, bells);
      await plan(ring(20_000, 'last'));
      await cluster.stop(0);
      await expect(cluster.join(0, without)).rejects.toMatchObject({
        code: 'RAFT_UNSUPPORTED_VERSION',
        message: expect.stringContaining("a pending timer has the command 'ring', which this node's code lacks"),
      });
      await cluster.join(0, bells);
      await sleep(30_000);
      await cluster.stop(0);
      await cluster.join(0, without);
      expect(await rung()).toEqual(['last']);
    }),
  );

  it(
    'a timer cannot name a command of a version that the cluster has not reached',
    on(3, async ({ cluster, plan, rung }) => {
      const next = bellsWith({ ...commands, chime: commands.ring }, { version: 2, since: { chime: 2 } });
      await Promise.all([cluster.join(0, next), cluster.join(1, next), cluster.join(2, bells)]);
      await expect(plan(['after', 1, 'chime', 'early'])).rejects.toThrow("'chime' of a timer needs version 2");
      await cluster.stop(2);
      await cluster.join(2, next);
      await sleep(5_000);
      await plan(['after', 1, 'chime', 'in time']);
      await sleep(100);
      expect(await rung(2)).toEqual(['in time']);
    }),
  );
});

it('a definition of a later version still starts only with its first command', () =>
  inVirtualTime(async () => {
    await using cluster = new DeployedCluster(1);
    await cluster.join(0, bellsWith(commands, { version: 2 }));
    await sleep(5_000);
    await cluster.stop(0);
    await cluster.join(0);
    expect(await new KvClient(cluster.nodes[0]).get('k')).toBeNull();
  }));
