import { describe, expect, it } from 'vitest';
import { isSettled } from '../../../src/node/membership/zones.js';
import { after, clock } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';
import { MiB, withSpace } from '../support/disk-space.js';
import { ofGuide, ofSmallFleet } from '../support/fleet.js';
import { ZonedFleet } from '../support/zoned-fleet.js';

const withoutCleanup = { maxVoters: 3, minQuorum: 2 };
const zonesSeenBy = (node) => node.clusterInfo().nodes.map(({ zone }) => zone);

/** Deploys an instance in each zone. Two seconds later, their wall clocks jump an hour ahead. */
async function deployWithClockJump(fleet, zones) {
  let jumpMs = 0;
  const jumping = {
    now: () => clock.now(),
    wallNow: () => clock.wallNow() + jumpMs,
    setTimer: (callback, ms) => clock.setTimer(callback, ms),
    defer: (callback) => clock.defer(callback),
  };
  const ids = await Promise.all([...zones].map((zone) => fleet.deployIn(zone, { clock: jumping })));
  await after(2_000);
  jumpMs = 3_600_000;
  return ids;
}

describe('the option zone', () => {
  it.each(['', null, 1, 'z'.repeat(129), 'a\n', 'a\u001b[2J', 'eu west', ['a'], Symbol('a')])('rejects %o', (zone) => {
    expect(() => new TestCluster(['a']).make('a', { zone })).toThrow(
      'invalid node options: zone must be a string of 1 to 128 letters, digits, dots, underscores or hyphens, or be left out',
    );
  });

  it('is shown by every member, and follows a restart with another zone or with none', async () => {
    await using fleet = await ZonedFleet.in('abc', {});
    await after(1_000);
    for (const id of fleet.live) expect(zonesSeenBy(fleet.node(id))).toEqual(['a', 'b', 'c']);
    await fleet.restart('i2', { zone: 'd' });
    await fleet.restart('i3', { zone: undefined });
    await after(1_000);
    expect(zonesSeenBy(fleet.node('i1'))).toEqual(['a', 'd', undefined]);
    expect(fleet.node('i1').clusterInfo().nodes[2]).not.toHaveProperty('zone');
  });

  it.each([null, 7, '', 'a\u001b[2J', 'z'.repeat(5_000), { a: 1 }])(
    'counts as none if a peer sends %#',
    async (zone) => {
      await using fleet = await ZonedFleet.in('abc', {});
      fleet.rewrite = (from, message) =>
        from === 'i3' && message.body?.includes('"zone":"c"')
          ? { ...message, body: JSON.stringify({ ...JSON.parse(message.body), zone }) }
          : message;
      await after(11_000);
      expect(zonesSeenBy(fleet.node('i1'))).toEqual(['a', 'b', undefined]);
    },
  );
});

describe('a vacant vote goes to the zone with the fewest', () => {
  it('when a voter stops, although a learner beside the leader responds first', async () => {
    await using fleet = await ZonedFleet.in(['a', 'b', 'far'], ofSmallFleet);
    const [, , successor] = await fleet.grow(['a', 'b', 'far']);
    await after(1_000);
    await fleet.stop('i3');
    expect(fleet.configuration.voters).toEqual(['i1', 'i2', successor]);
    expect(fleet.slowestStopMs).toBeLessThan(1_000);
  });

  it('when a voter stops in the moment in which its successor has joined', async () => {
    await using fleet = await ZonedFleet.in('abc', ofSmallFleet);
    await fleet.grow('a');
    await after(1_000);
    // The successor's introductions are lost for half a second.
    const heardAt = clock.now() + 500;
    const isLost = (from, { body }) => from === 'i5' && body?.includes('"zone"') && clock.now() < heardAt;
    fleet.rewrite = (from, message) => (isLost(from, message) ? null : message);
    await fleet.grow('c');
    await fleet.stop('i3');
    expect(fleet.votes).toEqual([1, 1, 1]);
  });

  it.each(['i1', 'i3'])('when the voter %s crashes', async (id) => {
    await using fleet = await ZonedFleet.in('abc', ofSmallFleet);
    await fleet.grow('bbacca');
    await fleet.lose(id);
    await after(15_000);
    expect(fleet.configuration.voters).not.toContain(id);
    expect(fleet.votes).toEqual([1, 1, 1]);
  });

  it('when its learner is ready a moment after the others', async () => {
    await using fleet = await ZonedFleet.in('ab', ofSmallFleet);
    await fleet.grow('a');
    await after(400);
    await fleet.grow('c');
    await after(12_000);
    expect(fleet.votes).toEqual([1, 1, 1]);
  });

  it('and to a learner without a zone last', async () => {
    await using fleet = await ZonedFleet.in('abc', ofSmallFleet);
    const unplaced = await fleet.deployIn('a', { zone: undefined });
    const [placed] = await fleet.grow('b');
    await fleet.stop('i3');
    expect(fleet.configuration.voters).toContain(placed);
    await fleet.stop('i2');
    expect(fleet.configuration.voters).toContain(unplaced);
  });

  it.each(['stop', 'lose'])('but to another zone if that learner has a hung disk: %s', async (how) => {
    await using fleet = await ZonedFleet.in('abc', ofSmallFleet);
    const [hung, working] = await fleet.grow('ca');
    await after(11_000);
    fleet.syncMs = (id) => (id === hung ? Infinity : 2);
    await fleet[how]('i3');
    await after(15_000);
    expect(fleet.configuration.voters).toEqual(['i1', 'i2', working]);
    expect(fleet.slowestStopMs).toBeLessThan(2_500);
  });

  it.each(['stop', 'lose'])('but not if instances under a minute old would get the majority: %s', async (how) => {
    await using fleet = await ZonedFleet.in('abc', ofSmallFleet);
    const [old] = await fleet.grow('a');
    await after(61_000);
    const release = await fleet.grow('bc');
    await fleet.stop('i2');
    await fleet[how]('i3');
    await after(15_000);
    expect(fleet.configuration.voters.toSorted()).toEqual(['i1', old, release[0]]);
    await Promise.all(release.map((id) => fleet.lose(id)));
    expect(await fleet.canWrite()).toBe(true);
  });

  it('nor if the wall clocks of such instances have jumped ahead', async () => {
    await using fleet = await ZonedFleet.in('abc', ofSmallFleet);
    const [old] = await fleet.grow('a');
    await after(61_000);
    const release = await deployWithClockJump(fleet, 'bc');
    await after(20_000);
    await fleet.stop('i2');
    await fleet.stop('i3');
    await after(15_000);
    expect(fleet.configuration.voters.toSorted()).toEqual(['i1', old, release[0]]);
  });

  it('so nine instances survive the loss of a zone right after a rolling deploy', async () => {
    await using fleet = await ZonedFleet.in('abc');
    await fleet.grow('abcabc');
    await after(15_000);
    for (const id of [...fleet.live]) {
      await fleet.deployIn(fleet.zones.get(id));
      await fleet.retire([id]);
      expect(fleet.votes.toSorted()).toEqual([1, 2, 2]);
    }
    await fleet.loseZone('abc'[fleet.votes.indexOf(2)]);
    expect(await fleet.canWrite()).toBe(true);
  });
});

describe('a vote moves', () => {
  it('back to a zone that has returned, in one change and without an election', async () => {
    await using fleet = await ZonedFleet.in('abc');
    await fleet.grow('bcbc');
    await after(15_000);
    await fleet.loseZone('a');
    await after(30_000);
    expect(fleet.votes.toSorted()).toEqual([0, 2, 3]);
    const { term } = await fleet.leader();
    await fleet.grow('aa');
    await after(85_000);
    expect(fleet.votes).toEqual([1, 2, 2]);
    expect([fleet.moves.length, (await fleet.leader()).term]).toEqual([1, term]);
    await fleet.loseZone('b');
    expect(await fleet.canWrite()).toBe(true);
  });

  it('from the youngest voter, never from the leader, and once in 10 s; that voter then waits for a vacancy', async () => {
    await using fleet = await ZonedFleet.in('aaa', withoutCleanup);
    await fleet.restart('i3');
    await fleet.restart('i1');
    await fleet.node('i1').transferLeadership('i1');
    await fleet.grow('bc');
    await fleet.until(() => fleet.moves.length > 0);
    await after(9_000);
    expect(fleet.moves).toMatchObject([{ from: 'i3', to: 'i4', fromZone: 'a', toZone: 'b' }]);
    await after(2_000);
    expect(fleet.configuration.voters).toEqual(['i1', 'i4', 'i5']);
    await fleet.node('i1').removeNode('i5');
    await fleet.until(() => fleet.configuration.voters.length === 3);
  });

  it('after one minute again, once the earlier moves to the zone are an hour old', {
    tags: ['variant'],
    timeout: 180_000,
  }, async () => {
    await using fleet = await ZonedFleet.in('aab', ofSmallFleet);
    for (const pauseMs of [15_000, 3_600_000, 0]) {
      const [id] = await fleet.grow('c');
      await after(65_000);
      expect(fleet.votes).toEqual([1, 1, 1]);
      await fleet.lose(id);
      await after(pauseMs);
    }
    expect(fleet.moves).toHaveLength(3);
  });

  it('to a learner that has run for 16 minutes, however many moves came before', () => {
    const settlesAfter = (ms: number) => isSettled('i4', { steadyMsOf: () => ms }, 20);
    expect([settlesAfter(959_000), settlesAfter(960_000)]).toEqual([false, true]);
  });

  it('twice to a zone whose instances keep crashing, and then only after two minutes', async () => {
    await using fleet = await ZonedFleet.in('aab', ofSmallFleet);
    for (const moves of [1, 2]) {
      const [id] = await fleet.grow('c');
      await after(65_000);
      expect(fleet.moves).toHaveLength(moves);
      await fleet.lose(id);
      await after(15_000);
    }
    await fleet.grow('c');
    await after(110_000);
    expect(fleet.moves).toHaveLength(2);
    await after(15_000);
    expect(fleet.votes).toEqual([1, 1, 1]);
  });

  it('away from a voter that restarts in a crowded zone', async () => {
    await using fleet = await ZonedFleet.in('abc', withoutCleanup);
    const [learner] = await fleet.grow('c');
    await after(61_000);
    await fleet.restart('i3', { zone: 'b' });
    await after(3_000);
    expect(fleet.configuration.voters).toEqual(['i1', 'i2', learner]);
  });
});

describe('no vote moves', () => {
  it('to a release that crashes after 50 s, even if its wall clock jumps ahead', async () => {
    await using fleet = await ZonedFleet.in('aaa', ofSmallFleet);
    const release = await deployWithClockJump(fleet, 'bc');
    await after(48_000);
    await Promise.all(release.map((id) => fleet.lose(id)));
    expect([fleet.moves, await fleet.canWrite()]).toEqual([[], true]);
  });

  const hang = (fleet, hung) => {
    fleet.syncMs = (id) => (id === hung ? Infinity : 2);
  };
  const situations = {
    'to a learner whose disk hangs in an idle cluster': ['aaa', 'b', (fleet) => hang(fleet, 'i4')],
    "while a voter's disk hangs": ['aab', 'c', (fleet) => hang(fleet, 'i3')],
    'to a learner that cannot reach a voter': ['aab', 'c', (fleet) => fleet.network.cut('i3', 'i4')],
    'to a learner that was silent within the last minute': [
      'aab',
      'c',
      (fleet) => {
        const from = clock.now() + 30_000;
        const isSilent = () => clock.now() > from && clock.now() < from + 3_000;
        fleet.rewrite = (id, message) => (id === 'i4' && isSilent() ? null : message);
      },
    ],
    'while a voter is down': ['aab', 'c', (fleet) => fleet.crash('i3')],
    'to a member that the operator has demoted': ['aaa', 'b', (fleet) => fleet.node('i1').demoteNode('i4')],
    'to a learner without a zone': ['aaa', '', (fleet) => fleet.deployIn('b', { zone: undefined })],
    'to a learner whose disk is full': [
      'aaa',
      '',
      async (fleet) => {
        const space = { freeBytes: 1_000 * MiB };
        await fleet.deployIn('b', { storage: withSpace(space) });
        space.freeBytes = MiB;
      },
    ],
    'between two zones, of which one always has the majority': ['aab', 'b', () => {}],
  };

  it.each(Object.keys(situations))('%s', async (name) => {
    const [voters, learners, prepare] = situations[name];
    await using fleet = await ZonedFleet.in(voters, withoutCleanup);
    await fleet.grow(learners);
    await after(11_000);
    await prepare(fleet);
    await after(75_000);
    expect([fleet.moves, fleet.configuration.voters]).toEqual([[], ['i1', 'i2', 'i3']]);
  });

  it('among five zones of which none has too many, and the leader appends nothing', async () => {
    await using fleet = await ZonedFleet.in('aabbc', ofGuide);
    await fleet.grow('de');
    await after(11_000);
    const { lastLogIndex } = fleet.node('i1').stats();
    await after(65_000);
    expect(fleet.node('i1').stats().lastLogIndex).toBe(lastLogIndex);
  });
});
