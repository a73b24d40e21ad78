import { json } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';

/** Its snapshot takes half a second. */
const shop = (fee) => ({
  fees: {},
  apply({ command: id }) {
    this.fees[id] = fee;
  },
  query() {
    return this.fees;
  },
  async *snapshot() {
    await after(500);
    yield Buffer.from(JSON.stringify(this.fees));
  },
  async restore(bytes) {
    this.fees = await json(bytes);
  },
});

it.each([
  ['the followers stop first', 'leader', { leader: 1_000, one: 0, other: 0 }],
  ['the leader stops with a follower', 'other', { leader: 0, one: 0, other: 1_000 }],
  ['the leader can transfer only to a member that is stopping', 'other', { leader: 100, one: 0, other: 1_000 }],
  ['all stop at once', 'one', { leader: 0, one: 0, other: 0 }],
])('changed code applies no acknowledged command if %s', async (_, caller, stopsAfterMs) => {
  await using cluster = new TestCluster(['a', 'b', 'c']);
  const startAll = (fee) => Promise.all(cluster.ids.map((id) => cluster.start(id, { stateMachine: shop(fee) })));
  const nodes = await startAll(10);
  const leader = await cluster.leader();
  const [one, other] = nodes.filter((node) => node !== leader);
  const roles = { leader, one, other };
  const acknowledged = [];
  const traffic = async () => {
    for (let id = 0; roles[caller].state === 'running'; await after(5), id++) {
      const mine = id;
      roles[caller].apply(mine).then(
        () => acknowledged.push(mine),
        () => {},
      );
    }
  };
  const stops = Object.entries(stopsAfterMs).map(([role, ms]) => after(300 + ms).then(() => roles[role].stop()));
  await Promise.all([traffic(), ...stops]);
  expect(acknowledged.length).toBeGreaterThan(20);
  for (const node of await startAll(25)) {
    const { value } = await node.read('fees');
    expect(acknowledged.filter((id) => value[id] !== 10)).toEqual([]);
  }
});

it('a leader that could not transfer appends no forwarded command during its last snapshot', async () => {
  await using cluster = new TestCluster(['a', 'b']);
  await Promise.all(cluster.ids.map((id) => cluster.start(id, { stateMachine: shop(10) })));
  const [leader, follower] = [await cluster.leader(), await cluster.follower()];
  await follower.apply(1);
  cluster.network.isolate(follower.nodeId);
  const stopped = leader.stop();
  await new Promise((resolve) => leader.on('snapshot.started', resolve));
  cluster.network.heal();
  await expect(follower.apply(2, { timeoutMs: 1_000 })).rejects.toThrow();
  await stopped;
});
