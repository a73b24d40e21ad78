import { describe, expect, it } from 'vitest';
import { memoryTransport, RaftError } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { Fleet, leaving } from '../support/fleet.js';

const logOf = (fleet: Fleet): string => JSON.stringify(fleet.lines);

describe('a member with leaveOnStop', () => {
  it('stays a learner through a restart, if it was made one', async () => {
    await using fleet = await Fleet.of(4, { ...leaving, stabilizationTimeMs: 0 });
    await fleet.node('i1').demoteNode('i4');
    await fleet.stop('i4');
    await fleet.up('i4');
    await after(1_000);
    expect(fleet.configuration.learners).toEqual(['i4']);
  });

  it('passes no vote to a newcomer whose disk hangs', async () => {
    await using fleet = await Fleet.of(3, leaving);
    await fleet.add(2);
    fleet.syncMs = (id) => (id === 'i4' ? Infinity : 2);
    await fleet.stop('i2');
    expect(fleet.configuration.voters).toEqual(['i1', 'i3', 'i5']);
  });

  it('stays a voter if fewer than minQuorum would remain', async () => {
    await using fleet = await Fleet.of(3, leaving);
    await fleet.stop('i2');
    expect(fleet.configuration.voters).toEqual(['i1', 'i2', 'i3']);
    expect(logOf(fleet)).toContain('stays a voter, because fewer than minQuorum');
  });

  it.each([leaving, {}])('first finishes its work, and does not rejoin: %j', async (options) => {
    await using fleet = await Fleet.of(4, options);
    const node = fleet.node('i2');
    const task = node.holdings.task();
    const stopped = fleet.stop('i2');
    await after(500);
    await node.apply({ add: 0 }, { timeoutMs: 100 });
    task[Symbol.dispose]();
    await stopped;
    await after(3_000);
    expect(fleet.configuration.learners).toEqual([]);
    expect(fleet.configuration.voters.includes('i2')).toBe(options !== leaving);
  });

  it('is not added again by the next leader, if it left before its promotion', async () => {
    await using fleet = await Fleet.of(3, leaving);
    await fleet.stop(...(await fleet.add()));
    await fleet.node('i1').transferLeadership('i2');
    await after(2_000);
    expect(fleet.configuration.members).toHaveLength(3);
  });

  it('does not wait long when all five stop at once', async () => {
    await using fleet = await Fleet.of(5, leaving);
    await fleet.stop(...fleet.live);
    expect(fleet.slowestStopMs).toBeLessThan(5_000);
  });

  it('stops at once under a leader that does not know the request', async () => {
    await using fleet = await Fleet.of(3, leaving);
    const transport = memoryTransport({ network: fleet.network, port: 4 });
    const send = transport.send.bind(transport);
    transport.send = (to, message) => send(to, message.method === 'depart' ? { ...message, method: 'new' } : message);
    await fleet.stop(...(await fleet.add(1, { transport })));
    expect(fleet.slowestStopMs).toBeLessThan(100);
    expect(logOf(fleet)).toContain('the leader i1 does not support the request');
  });

  it('does not remove its successor with the same id, if its request arrives late', async () => {
    await using fleet = await Fleet.of(3, leaving);
    const transport = memoryTransport({ network: fleet.network, port: 40 });
    await fleet.add(1, { transport });
    const send = transport.send.bind(transport);
    const held = [];
    transport.send = (to, message) => message.method === 'depart' && held.push(() => send(to, message));
    fleet.network.isolate('i4');
    const stopped = fleet.node('i4').stop({ timeoutMs: 5_000 });
    await fleet.until(() => held.length > 0);
    await fleet.node('i1').removeNode('i4');
    fleet.storages.delete('i4');
    await fleet.launch('i4', {
      autoJoin: false,
      autoRejoin: false,
      leaveOnStop: false,
      removeUnlistedAfterMs: undefined,
    });
    const added = fleet.node('i1').addNode('i4', 'memory', 4, { learner: true });
    await after(100);
    fleet.network.heal();
    await added;
    await fleet.node('i1').promoteNode('i4');
    held[0]();
    await stopped;
    expect(fleet.configuration.voters).toContain('i4');
  });

  it.each([
    [{ autoRejoin: false }, 'leaveOnStop needs autoRejoin, or'],
    [{ removeUnlistedAfterMs: undefined }, 'leaveOnStop needs removeUnlistedAfterMs, or'],
    [{ leaveOnStop: 'false' }, 'leaveOnStop must be a boolean'],
  ])('is rejected with %j', async (options, message) => {
    await expect(Fleet.of(1, { ...leaving, ...options })).rejects.toThrow(message);
  });

  it.each(['i1', 'i2'])('passes its vote to one newcomer: %s', { tags: ['variant'] }, async (id) => {
    await using fleet = await Fleet.of(3, leaving);
    await fleet.add(2);
    await fleet.stop(id);
    const voters = ['i1', 'i2', 'i3', 'i4'].filter((other) => other !== id);
    expect(fleet.configuration).toMatchObject({ voters, oldVoters: null, learners: ['i5'] });
    expect(fleet.slowestStopMs).toBeLessThan(500);
  });

  it('leaves together with all other voters', { tags: ['variant'] }, async () => {
    await using fleet = await Fleet.of(3, leaving);
    const added = await fleet.add(3);
    await fleet.stop('i1', 'i2', 'i3');
    await fleet.write();
    expect(fleet.configuration).toMatchObject({ voters: added, learners: [] });
    expect(fleet.slowestStopMs).toBeLessThan(1_000);
  });

  it('leaves together with all other voters although a sync takes 500 ms', { tags: ['variant'] }, async () => {
    await using fleet = await Fleet.of(3, leaving);
    const added = await fleet.add(3);
    fleet.syncMs = () => 500;
    await fleet.stop('i1', 'i2', 'i3');
    await fleet.write();
    expect(fleet.configuration.voters).toEqual(added);
  });

  it('stays if a voter that its removal needs dies while the leader waits for a newcomer', {
    tags: ['variant'],
  }, async () => {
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
  ])(
    'without a quorum and with the timeoutMs %s, stops after %i ms and logs why',
    { tags: ['variant'] },
    async (timeoutMs, expectedMs) => {
      await using fleet = await Fleet.of(4, leaving);
      fleet.network.isolate('i2');
      const began = clock.now();
      await fleet.node('i2').stop({ timeoutMs });
      expect(clock.now() - began).toBeCloseTo(expectedMs, -2);
      expect(logOf(fleet)).toContain('could not leave the cluster');
    },
  );

  it('without a quorum, and with a lock and a write that never end, stops within 25 s', {
    tags: ['variant'],
  }, async () => {
    await using fleet = await Fleet.of(4, leaving);
    fleet.network.isolate('i1');
    fleet.node('i1').holdings.task();
    const write = fleet.node('i1').apply({ add: 1 }, { timeoutMs: 60_000 });
    await Promise.all([fleet.stop('i1'), expect(write).rejects.toThrow()]);
    expect(fleet.slowestStopMs).toBeLessThan(25_000);
  });

  it('leaves although the disks of its successors stall for 8 s', { tags: ['variant'] }, async () => {
    await using fleet = await Fleet.of(3, leaving);
    const added = await fleet.add(3);
    const stallEnd = clock.now() + 8_000;
    fleet.syncMs = (id) => (added.includes(id) && clock.now() < stallEnd ? Infinity : 2);
    await fleet.stop('i1', 'i2', 'i3');
    await fleet.write();
    expect(fleet.configuration.voters).toEqual(added);
  });

  it('ends its stop if it fails between two requests', { tags: ['variant'] }, async () => {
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

  it('says why it cannot rejoin on its old disk after all its peers were replaced', { tags: ['variant'] }, async () => {
    await using fleet = await Fleet.of(3, leaving);
    for (const id of ['i1', 'i2', 'i3', 'i4']) await fleet.add().then(() => fleet.stop(id));
    const node = await fleet.launch('i1');
    await after(5_000);
    expect(node.why()).toContain('the registry lists i5, i6, i7, but none of the members that it knows (i2, i3, i4)');
  });
});

describe('a voter that stops without leaveOnStop', () => {
  it.each([{}, leaving])('has no member promoted that was added as a learner: %j', async (options) => {
    await using fleet = await Fleet.of(2, options);
    await fleet.launch('i3', { autoJoin: false, autoRejoin: false, leaveOnStop: false });
    await fleet.node('i1').addNode('i3', 'memory', 3, { learner: true });
    await after(1_000);
    await fleet.stop('i2');
    expect(fleet.configuration.learners).toEqual(['i3']);
  });

  it('does not wait for a leader if there is no newcomer', async () => {
    await using fleet = await Fleet.of(2);
    // A stop would wait to learn whether the last entry is committed.
    await after(1_000);
    fleet.network.isolate('i2');
    await fleet.stop('i2');
    expect(fleet.slowestStopMs).toBeLessThan(20);
  });

  it('keeps the cluster when each member returns with an empty disk, and the next stops once it is ready', {
    tags: ['variant'],
  }, async () => {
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
    { tags: ['variant'] },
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

  it.each([3, 4])(
    'has nobody promoted while a majority of %i remains, so newcomers may crash',
    { tags: ['variant'] },
    async (size) => {
      await using fleet = await Fleet.of(size);
      const added = await fleet.add(3);
      await fleet.stop('i1');
      await fleet.crash(...added);
      await fleet.write();
      expect(fleet.configuration.learners).toEqual(added);
      expect(fleet.slowestStopMs).toBeLessThan(100);
    },
  );
});
