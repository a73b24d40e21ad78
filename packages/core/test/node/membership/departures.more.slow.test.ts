import { describe, expect, it } from 'vitest';
import { RaftError } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { Fleet, leaving } from '../support/fleet.js';

const logOf = (fleet: Fleet): string => JSON.stringify(fleet.lines);

describe('a member with leaveOnStop', () => {
  it.each(['i1', 'i2'])('passes its vote to one newcomer: %s', async (id) => {
    await using fleet = await Fleet.of(3, leaving);
    await fleet.add(2);
    await fleet.stop(id);
    const voters = ['i1', 'i2', 'i3', 'i4'].filter((other) => other !== id);
    expect(fleet.configuration).toMatchObject({ voters, oldVoters: null, learners: ['i5'] });
    expect(fleet.slowestStopMs).toBeLessThan(500);
  });

  it('leaves together with all other voters', async () => {
    await using fleet = await Fleet.of(3, leaving);
    const added = await fleet.add(3);
    await fleet.stop('i1', 'i2', 'i3');
    await fleet.write();
    expect(fleet.configuration).toMatchObject({ voters: added, learners: [] });
    expect(fleet.slowestStopMs).toBeLessThan(1_000);
  });

  it('leaves together with all other voters although a sync takes 500 ms', async () => {
    await using fleet = await Fleet.of(3, leaving);
    const added = await fleet.add(3);
    fleet.syncMs = () => 500;
    await fleet.stop('i1', 'i2', 'i3');
    await fleet.write();
    expect(fleet.configuration.voters).toEqual(added);
  });

  it('stays if a voter that its removal needs dies while the leader waits for a newcomer', async () => {
    await using fleet = await Fleet.of(3, { ...leaving, minQuorum: 2 });
    await fleet.crash(...(await fleet.add()));
    await Promise.all([fleet.stop('i2'), after(400).then(() => fleet.crash('i3'))]);
    await fleet.up('i2');
    await fleet.write();
  });

  it.each([
    [undefined, 12_000],
    [3_000, 3_000],
    [60_000, 12_000],
  ])('without a quorum and with the timeoutMs %s, stops after %i ms and logs why', async (timeoutMs, expectedMs) => {
    await using fleet = await Fleet.of(4, leaving);
    fleet.network.isolate('i2');
    const began = clock.now();
    await fleet.node('i2').stop({ timeoutMs });
    expect(clock.now() - began).toBeCloseTo(expectedMs, -2);
    expect(logOf(fleet)).toContain('could not leave the cluster');
  });

  it('without a quorum, and with a lock and a write that never end, stops within 25 s', async () => {
    await using fleet = await Fleet.of(4, leaving);
    fleet.network.isolate('i1');
    fleet.node('i1').holdings.task();
    const write = fleet.node('i1').apply({ add: 1 }, { timeoutMs: 60_000 });
    await Promise.all([fleet.stop('i1'), expect(write).rejects.toThrow()]);
    expect(fleet.slowestStopMs).toBeLessThan(25_000);
  });

  it('leaves although the disks of its successors stall for 8 s', async () => {
    await using fleet = await Fleet.of(3, leaving);
    const added = await fleet.add(3);
    const stallEnd = clock.now() + 8_000;
    fleet.syncMs = (id) => (added.includes(id) && clock.now() < stallEnd ? Infinity : 2);
    await fleet.stop('i1', 'i2', 'i3');
    await fleet.write();
    expect(fleet.configuration.voters).toEqual(added);
  });

  it('ends its stop if it fails between two requests', async () => {
    await using fleet = await Fleet.of(3, leaving);
    await fleet.crash(...(await fleet.add()));
    await after(5_000);
    const failLater = after(1_100).then(() =>
      fleet.node('i2').lifecycle.fail(new RaftError('RAFT_INTERNAL', 'a test')),
    );
    const began = clock.now();
    await Promise.all([fleet.node('i2').stop(), failLater]);
    expect(clock.now() - began).toBeCloseTo(1_250, -2);
  });

  it('says why it cannot rejoin on its old disk after all its peers were replaced', async () => {
    await using fleet = await Fleet.of(3, leaving);
    for (const id of ['i1', 'i2', 'i3', 'i4']) await fleet.add().then(() => fleet.stop(id));
    const node = await fleet.launch('i1');
    await after(5_000);
    expect(node.why()).toContain('the registry lists i5, i6, i7, but none of the members that it knows (i2, i3, i4)');
  });
});

describe('a voter that stops without leaveOnStop', () => {
  it('keeps the cluster when each member returns with an empty disk, and the next stops once it is ready', async () => {
    await using fleet = await Fleet.of(3);
    for (const id of ['i1', 'i2', 'i3']) {
      await fleet.stop(id);
      fleet.storages.delete(id);
      await fleet.up(id);
      expect(fleet.configuration.learners).toEqual([id]);
    }
    await fleet.write();
  });

  it.each(['crash', 'stop', 'hang'])(
    'has one newcomer promoted after the %s of another of four voters',
    async (how) => {
      await using fleet = await Fleet.of(4);
      await fleet.add(2);
      if (how === 'hang') fleet.syncMs = (id) => (id === 'i4' ? Infinity : 2);
      if (how === 'crash') await fleet.crash('i4');
      await fleet.stop('i2', ...(how === 'stop' ? ['i4'] : []));
      await fleet.write();
      expect(fleet.configuration.learners).toEqual(['i6']);
    },
  );

  it.each([3, 4])('has nobody promoted while a majority of %i remains, so newcomers may crash', async (size) => {
    await using fleet = await Fleet.of(size);
    const added = await fleet.add(3);
    await fleet.stop('i1');
    await fleet.crash(...added);
    await fleet.write();
    expect(fleet.configuration.learners).toEqual(added);
    expect(fleet.slowestStopMs).toBeLessThan(100);
  });
});
