import { describe, expect, it } from 'vitest';
import { memoryTransport } from '../../../src/index.js';
import { after } from '../support/clock.js';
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
    const [send, held] = [transport.send.bind(transport), []];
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
    fleet.network.isolate('i2');
    await fleet.stop('i2');
    expect(fleet.slowestStopMs).toBeLessThan(20);
  });
});
