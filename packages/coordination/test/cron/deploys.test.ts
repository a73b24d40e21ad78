// @module-tag variant

import { describe, expect, it } from 'vitest';
import { alone, Machine } from '../support/calendar.ts';

const monthly = '0 6 1 * *';
const hourly = '0 * * * *';
const all = { missed: 'all' };

describe('a changed schedule', () => {
  it.each([
    [hourly, all, ['01-20T16:00']],
    ['0 7 1 * *', { missed: 'once' }, []],
    [monthly, { ...all, timeZone: 'America/New_York' }, []],
  ])(
    'with the new expression %s and the options %j does not catch up on ticks from before the change',
    async (expression, options, expected) => {
      await using cluster = await alone();
      const machine = new Machine(cluster, '01-01T05:59');
      const old = await machine.start(monthly, all);
      await machine.set('01-01T06:00', '01-20T15:30');
      await old.stop();
      await (await machine.start(expression, options)).stop();
      await machine.set('01-20T16:30');
      await machine.start(expression, options);
      expect(machine.ticks).toEqual(['01-01T06:00', ...expected]);
      expect(machine.errors).toEqual([]);
    },
  );

  it('is treated as unchanged if the new expression is equivalent', async () => {
    await using cluster = await alone();
    const machine = new Machine(cluster, '01-01T05:00');
    await (await machine.start('@daily', all)).stop();
    await machine.set('01-03T05:00');
    await machine.start('0 0 * * *', { ...all, timeZone: 'Etc/UTC' });
    expect(machine.ticks).toEqual(['01-02T00:00', '01-03T00:00']);
  });

  it('runs each tick once while the old schedule is still deployed, writes nothing while idle, and can be rolled back', async () => {
    await using cluster = await alone();
    const machine = new Machine(cluster, '01-01T05:50');
    const old = await machine.start('0,20 * * * *', all);
    const fresh = await machine.start('0,30 * * * *', all);
    const revision = await machine.kv.revision();
    await machine.set('01-01T05:55');
    expect(await machine.kv.revision()).toBe(revision);
    await machine.set('01-01T06:00', '01-01T06:20');
    expect((await old.status()).expression).toBe('0,30 * * * *');
    await old.stop();
    await machine.set('01-01T06:30', '01-01T07:25');
    await fresh.stop();
    await machine.start('0,20 * * * *', all);
    expect(machine.ticks).toEqual(['01-01T06:00', '01-01T06:20', '01-01T06:30', '01-01T07:00']);
  });

  it('that was rolled back runs no past ticks when it is deployed again', async () => {
    await using cluster = await alone();
    const machine = new Machine(cluster, '01-02T05:50');
    const old = await machine.start(monthly, all);
    await (await machine.start(hourly, all)).stop();
    await machine.set('01-20T15:30');
    expect((await old.status()).expression).toBe(monthly);
    await machine.start(hourly, all);
    expect(machine.ticks).toEqual([]);
  });
});
