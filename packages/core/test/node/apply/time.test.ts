import { json } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { after, clock, until } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';

/** A command sets an alarm that many milliseconds later. */
function alarms() {
  let state = { pending: [], rung: [] };
  return {
    apply({ command, clusterTime, wallTime }) {
      if (command !== null) state.pending.push(clusterTime + command);
      return { clusterTime, wallTime };
    },
    nextWakeTime: () => (state.pending.length === 0 ? undefined : Math.min(...state.pending)),
    onWake({ clusterTime }) {
      state.rung.push(...state.pending.filter((at) => at <= clusterTime).map((at) => clusterTime - at));
      state.pending = state.pending.filter((at) => at > clusterTime);
    },
    query: () => state.rung,
    async *snapshot() {
      yield Buffer.from(JSON.stringify(state));
    },
    async restore(stream) {
      state = await json(stream);
    },
  };
}

async function clusterOf(ids, make = alarms) {
  const cluster = new TestCluster(ids);
  await Promise.all(ids.map((id) => cluster.start(id, { stateMachine: make() })));
  return cluster;
}

const timeOn = async (node) => (await node.apply(null)).value.clusterTime;

it("apply gets the leader's wall time", async () => {
  await using cluster = await clusterOf(['a', 'b']);
  const node = await cluster.follower();
  const before = clock.wallNow();
  const { wallTime } = (await node.apply(null)).value;
  expect([wallTime >= before, wallTime <= clock.wallNow()]).toEqual([true, true]);
});

describe('the cluster time of an idle cluster', () => {
  it('does not include the time without a quorum', async () => {
    await using cluster = await clusterOf(['a', 'b']);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    const before = await timeOn(leader);
    await leader.stop({ graceful: false });
    await after(60_000);
    await cluster.start(leader.nodeId, { stateMachine: alarms() });
    expect((await timeOn(follower)) - before).toBeLessThan(1_000);
  });

  it.each(['transfer', 'crash', 'restart of the followers, then crash'])(
    'still includes the time since the last log entry when the leader changes by a %s',
    { tags: ['variant'] },
    async (change) => {
      await using cluster = await clusterOf(['a', 'b', 'c']);
      const leader = await cluster.leader();
      const follower = (await cluster.follower()).nodeId;
      const before = await timeOn(leader);
      const started = clock.now();
      await after(61_000);
      for (const id of change.startsWith('restart') ? cluster.ids.filter((one) => one !== leader.nodeId) : []) {
        await cluster.node(id).stop();
        await cluster.start(id, { stateMachine: alarms() });
        await after(1_500);
      }
      await (change === 'transfer' ? leader.transferLeadership() : leader.stop({ graceful: false }));
      await until(() => cluster.node(follower).leader !== null && cluster.node(follower).leader !== leader.nodeId);
      const passed = (await timeOn(cluster.node(follower))) - before;
      expect(passed).toBeGreaterThan(clock.now() - started - 1_000);
      expect(passed).toBeLessThanOrEqual(clock.now() - started + 10);
    },
  );
});

describe('a state machine that asks to be woken', () => {
  it('is woken on time, identically on every member, with one entry for each wake-up and a few that record the cluster time', async () => {
    await using cluster = await clusterOf(['a', 'b', 'c']);
    const node = await cluster.follower();
    await node.apply(5_000);
    const { index } = await node.apply(3);
    await after(4_000);
    expect((await node.read()).value).toHaveLength(1);
    await after(2_000);
    const [first, ...others] = await Promise.all(cluster.ids.map(async (id) => (await cluster.node(id).read()).value));
    expect(others).toEqual([first, first]);
    expect(first.map((lateMs) => lateMs < 10)).toEqual([true, true]);
    expect(node.stats().commitIndex - index - 2).toBeLessThanOrEqual(5);
  });

  it('is woken after a change of leader, and after a restart from a snapshot', async () => {
    await using cluster = await clusterOf(['a', 'b', 'c']);
    const leader = await cluster.leader();
    await leader.applyMany([10_000, 20_000]);
    await after(8_000);
    await leader.transferLeadership();
    await after(2_500);
    expect((await leader.read()).value).toHaveLength(1);
    await Promise.all(cluster.ids.map((id) => cluster.node(id).snapshot()));
    await Promise.all(cluster.ids.map((id) => cluster.node(id).stop({ graceful: false })));
    await Promise.all(cluster.ids.map((id) => cluster.start(id, { stateMachine: alarms() })));
    await after(11_000);
    expect((await cluster.node('a').read()).value).toHaveLength(2);
  });

  it('gets one wake-up per heartbeat if it never changes its wake time', async () => {
    await using cluster = await clusterOf(['a'], () => ({ ...alarms(), nextWakeTime: () => 0 }));
    await after(1_500);
    expect(cluster.node('a').stats().commitIndex).toBeGreaterThan(20);
    expect(cluster.node('a').stats().commitIndex).toBeLessThan(110);
  });

  it('stops the node if onWake rejects', async () => {
    await using cluster = await clusterOf(['a'], () => ({
      ...alarms(),
      onWake: () => Promise.reject(new Error('bug')),
    }));
    await cluster.node('a').apply(100);
    await until(() => cluster.node('a').state === 'failed');
    expect(cluster.node('a').failure.message).toMatch(/failed on entry \d+: bug/);
  });

  it('must have both nextWakeTime and onWake', () => {
    expect(() => new TestCluster(['a']).make('a', { stateMachine: { ...alarms(), onWake: undefined } })).toThrow(
      'or neither',
    );
  });

  it.each([null, false])('may have %j for onWake while it sets no alarm', async (onWake) => {
    await using cluster = await TestCluster.start(['a'], { stateMachine: { ...alarms(), onWake } });
    await (await cluster.leader()).barrier();
    expect(cluster.node('a').state).toBe('running');
  });
});
