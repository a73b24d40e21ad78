import { beforeAll, describe, expect, it } from 'vitest';
import { after, clock, whileTimeStands } from '../../../../tooling/vitest/virtual-clock.ts';
import { CountingFleet } from './support/counting-fleet.js';

const reads = 50;

async function costsWith(voterCount: number, learnerCount: number) {
  await using fleet = new CountingFleet(voterCount);
  const startFor = async (ids: string[], ms: number) => {
    await Promise.all(ids.map((id) => fleet.launch(id)));
    await after(ms);
  };
  const readOn = async (node) => {
    for (let i = 0; i < reads; i++) await whileTimeStands(node.read('total'));
  };
  const costs = {};
  costs.forming = await fleet.measure(() => fleet.form(learnerCount));
  costs.idle = await fleet.measure(() => after(2_000));
  // Lets the periodic messages of this instant pass.
  await after(1);
  costs.leaderReads = await fleet.measure(async () => readOn(await fleet.leader()));
  costs.learnerReads = await fleet.measure(() => readOn(fleet.node(fleet.configuration.learners[0])));
  costs['replacing a member'] = await fleet.measure(async () => {
    const leader = await fleet.leader();
    const lost = fleet.configuration.voters.find((id) => id !== leader.nodeId);
    await fleet.crash(lost);
    await fleet.add();
    await leader.removeNode(lost);
    await fleet.settles(voterCount);
  });
  const all = [...fleet.live];
  const majority = fleet.configuration.voters.slice(voterCount >> 1);
  await fleet.crash(...majority);
  costs['running without a quorum'] = await fleet.measure(() => after(4_000));
  const rest = [...fleet.live];
  await fleet.crash(...rest);
  costs['starting without a quorum'] = await fleet.measure(() => startFor(rest, 1_000));
  await fleet.crash(...rest);
  costs['restarting all at once'] = await fleet.measure(() => startFor(all, 3_000));
  await fleet.write();
  return costs;
}

describe('three voters with 5 and with 30 learners', () => {
  let few;
  let many;
  beforeAll(async () => {
    few = await costsWith(3, 5);
    many = await costsWith(3, 30);
  }, 300_000);

  it.each([
    'forming',
    'idle',
    'replacing a member',
    'running without a quorum',
    'starting without a quorum',
    'restarting all at once',
  ])("%s, no member's cost grows faster than the number of members", (state) => {
    // There are up to six times as many running peers. Growth with the square would give a factor of 21 to 36.
    const limit = 9;
    expect(few[state].messages).toBeGreaterThan(0);
    for (const kind of ['messages', 'bytes', 'syncs']) {
      expect(many[state][kind], kind).toBeLessThanOrEqual(limit * few[state][kind]);
    }
  });

  it('a read takes four messages on the leader, and six on a learner', () => {
    for (const { leaderReads, learnerReads } of [few, many]) {
      expect([leaderReads.allMessages / reads, learnerReads.allMessages / reads]).toEqual([4, 6]);
    }
  });
});

it('constant reads do not postpone the heartbeats of learners', async () => {
  await using fleet = new CountingFleet(3);
  await fleet.form(1);
  const leader = await fleet.leader();
  const learner = fleet.node(fleet.configuration.learners[0]);
  for (const end = clock.now() + 3_000; clock.now() < end; await after(50)) {
    await leader.read('total');
    expect(learner.leader).toBe(leader.nodeId);
  }
});

it.each(['voters', 'learners'])('one of the %s that restarts does not wait for the next heartbeat', async (role) => {
  await using fleet = new CountingFleet(3);
  await fleet.form(1);
  const leader = await fleet.leader();
  const id = fleet.configuration[role].find((one) => one !== leader.nodeId);
  fleet.syncMs = () => 2;
  for (const downMs of [500, 540, 580, 620]) {
    await fleet.crash(id);
    await fleet.write();
    await after(downMs);
    const node = await fleet.launch(id);
    const startedAt = clock.now();
    await node.catchUp();
    expect(clock.now() - startedAt).toBeLessThan(20);
  }
});
