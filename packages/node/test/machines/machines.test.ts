import { queue } from '@raft/coordination';
import { describe, expect, it } from 'vitest';
import { createTestCluster } from '../../src/testing/cluster.ts';
import Alarm from '../support/alarm.mjs';
import { expectOwnErrors } from '../support/rejections.ts';
import { Seats, seats } from '../support/seats.mjs';
import { bank, bankWithBonus } from './machines-setup.ts';

describe('in a test cluster', () => {
  it('commands of state machines keep value types, report rejections, and stay in order with map writes', async () => {
    await using cluster = await createTestCluster({ machines: { bank, other: bankWithBonus } });
    const { kv, machines } = cluster;
    const [set, booked] = await Promise.all([kv.set('key', 1), machines.bank.apply('book', 5n)]);
    expect(booked).toMatchObject({ value: 5n, index: set.index + 1 });
    await expect(machines.bank.apply('book', -6n)).rejects.toMatchObject({ code: 'RAFT_COMMAND_REJECTED' });
    expect((await cluster.addProcess().machines.bank.read('balance')).value).toBe(5n);
    expect((await machines.other.apply('double')).value).toBe(200n);
  });

  it('a state machine command is applied after the batched queue pushes that were called before it', async () => {
    await using cluster = await createTestCluster({ machines: { bank } });
    const jobs = queue(cluster.kv, 'q');
    const pushed = Promise.all([1, 2, 3].map((n) => jobs.push(n)));
    const { index } = await cluster.machines.bank.apply('book', 5n);
    await pushed;
    expect(await cluster.kv.count('', { revision: index })).toBe(3);
  });

  it('a state machine class supports command validation, timed wake-ups and watches', async () => {
    await using cluster = await createTestCluster({ machines: { alarm: Alarm } });
    const { alarm } = cluster.machines;
    await expect(alarm.apply({ name: 1 })).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
    await alarm.apply({ name: 'tea', afterMs: 60_000 });
    await cluster.kv.set('key', 1, { ttlMs: 30_000 });
    await cluster.advance(59_000);
    expect((await alarm.read()).value).toEqual([]);
    expect(await cluster.kv.get('key')).toBeNull();
    await cluster.advance(2_000);
    expect((await alarm.watch().next()).value.events).toEqual(['tea']);
  });

  it('what a command or query throws is a rejection with its name and code', async () => {
    await using cluster = await createTestCluster({ machines: { seats, Seats }, stateMachine: Seats });
    for (const client of [cluster.machines.seats, cluster.machines.Seats, cluster]) await expectOwnErrors(client);
    const reason = new Error('the caller has given up');
    await expect(cluster.read('error', { signal: AbortSignal.abort(reason) })).rejects.toBe(reason);
  });

  it('the stateMachine option accepts a state machine definition, whose client can then apply commands', async () => {
    await using cluster = await createTestCluster({ stateMachine: bank });
    expect((await bank.client(cluster).apply('book', 2n)).value).toBe(2n);
  });

  it.each([
    [bank, 'such as { bank }'],
    [{ 'a b': bank }, "'a b' is not"],
    [{ bank: './bank.js' }, 'import.meta.url'],
    [{ own: Object.assign(new Alarm(), { lastApplied: () => 0 }) }, 'has lastApplied'],
  ])('wrong machines are rejected (%#)', async (machines, message) => {
    await expect(createTestCluster({ machines })).rejects.toThrow(message);
  });
});
