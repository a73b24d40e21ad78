import { describe, expect, it } from 'vitest';
import { drawBelow, seededRandom } from '../../../../tooling/vitest/random.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';
import { alone, keyOf, Machine, short } from '../support/calendar.ts';

const monthly = '0 6 1 * *';
const daily = '0 6 * * *';
const hourly = '0 * * * *';
const all = { missed: 'all' };
const isGrowing = (numbers) => numbers.every((number, i) => i === 0 || number > numbers[i - 1]);

describe('after an earlier release', () => {
  async function upgrade(cluster, before, dates, expression) {
    const machine = new Machine(cluster, dates[0]);
    for (const date of dates.slice(0, -1)) await machine.set(date).then(() => machine.actAsRelease(before));
    await machine.set(dates.at(-1));
    machine.ticks.length = 0;
    await machine.start(expression, all);
    return machine;
  }

  it.each([
    [monthly, ['01-01T05:59', '01-01T06:00', '01-20T15:30'], hourly, 0],
    [monthly, ['01-01T05:59', '01-01T06:00', '01-01T15:30'], '0 7 * * *', 0],
    [daily, ['01-01T05:59', '01-01T06:00', '01-02T06:00', '01-02T07:30'], hourly, 0],
    [daily, ['01-01T05:59', '01-01T06:00', '01-02T09:00'], daily, 1],
    [hourly, ['01-01T05:59', '01-01T06:00', '01-01T07:00', '01-01T10:30'], hourly, 3],
  ])(
    'ran the schedule %s at the times %j, the upgraded schedule %s runs %i missed ticks, and if none, an error says how to run them',
    async (before, dates, expression, count) => {
      await using cluster = await alone();
      const { ticks, errors } = await upgrade(cluster, before, dates, expression);
      expect(ticks).toHaveLength(count);
      expect(errors).toEqual(count > 0 ? [] : [expect.stringContaining(`set ${keyOf('since')} to 0`)]);
    },
  );

  it("has run the schedule, the ticks missed during the upgrade run when an operator sets the schedule's `since` key to 0", async () => {
    await using cluster = await alone();
    const { kv, ticks } = await upgrade(cluster, hourly, ['01-01T05:59', '01-01T06:00', '01-01T08:30'], hourly);
    await kv.set(keyOf('since'), 0);
    await after(10);
    expect(ticks).toEqual(['01-01T07:00', '01-01T08:00']);
  });

  it('ran the schedule with a clock that was a year ahead, the upgraded instance runs the next tick on time', async () => {
    await using cluster = await alone();
    const dates = ['01-01T05:59', '01-01T06:00', '2028-01-01T01:00', '2028-01-01T02:00', '01-01T06:30'];
    const machine = await upgrade(cluster, hourly, dates, hourly);
    await machine.set('01-01T06:40', '01-01T07:00');
    expect(machine.ticks).toEqual(['01-01T07:00']);
  });

  it('has run a tick, the tick is never repeated, even if an upgraded instance has a clock that is behind', async () => {
    await using cluster = await alone();
    const right = new Machine(cluster, '01-02T05:59');
    const behind = new Machine(cluster, '01-02T05:59');
    await behind.start(hourly);
    await right.set('01-02T06:00').then(() => right.actAsRelease(hourly));
    await behind.set('01-02T06:00', '01-01T06:30', '01-01T07:00');
    await right.actAsRelease(hourly);
    await behind.set('01-02T07:00');
    await right.set('01-02T07:00').then(() => right.actAsRelease(hourly));
    expect(right.ticks).toEqual(['01-02T06:00']);
    expect(behind.ticks).toEqual(['01-01T07:00', '01-02T07:00']);
  });
});

describe('a clock', () => {
  it.each(['skip', 'once'])(
    'that was ahead does not stop a schedule with %s, and no tick runs twice',
    async (missed) => {
      await using cluster = await alone();
      const machine = new Machine(cluster, '01-01T00:30');
      const job = await machine.start(hourly, { missed });
      await machine.set('2028-01-01T01:00', '01-01T00:50', '01-01T01:00');
      expect((await job.status()).nextTicks.slice(0, 1).map(short)).toEqual(['01-01T02:00']);
      await job.stop();
      await machine.start(hourly, { missed });
      await machine.set('02-01T02:00', '2028-01-01T00:00', '2028-01-01T01:00', '2028-01-01T02:00');
      expect(machine.ticks).toEqual([
        '2028-01-01T01:00',
        '01-01T01:00',
        '02-01T02:00',
        '2028-01-01T00:00',
        '2028-01-01T02:00',
      ]);
      expect(isGrowing(machine.tokens)).toBe(true);
      expect(machine.errors).toEqual([expect.stringContaining('continues')]);
    },
  );

  it('that was far ahead while a schedule was created, changed and resumed does not block ticks after it is corrected', async () => {
    await using cluster = await alone();
    const machine = new Machine(cluster, '2028-01-01T00:30');
    await (await machine.start(daily)).stop();
    const job = await machine.start(hourly, all);
    await job.pause().then(() => job.resume());
    await machine.set('01-01T00:30', '01-01T02:00');
    expect(machine.ticks).toEqual(['01-01T01:00', '01-01T02:00']);
  });

  it('that was ahead and ran ticks early causes an hourly error and a later nextTick, until the key named in the error is deleted', async () => {
    await using cluster = await alone();
    const machine = new Machine(cluster, '01-01T00:30');
    const job = await machine.start(hourly, all);
    await machine.set('01-01T05:00', '01-01T00:40', '01-01T01:00', '01-01T02:00');
    expect(machine.ticks).toHaveLength(5);
    expect(machine.errors).toHaveLength(2);
    expect(short(job.nextTick())).toBe('01-01T06:00');
    await machine.kv.delete(/delete (\S+)$/.exec(machine.errors[0])[1]);
    await after(10);
    await machine.set('01-01T03:00');
    expect(machine.ticks.slice(5)).toEqual(['01-01T03:00']);
  });

  it('that is a day behind makes its instance run no tick and report an error, while another instance runs normally', async () => {
    await using cluster = await alone();
    const right = new Machine(cluster, '01-02T05:30');
    const behind = new Machine(cluster, '01-01T05:30');
    await right.start(hourly);
    await behind.start(hourly);
    await behind.set('01-01T05:40', '01-01T06:00');
    await right.set('01-02T06:00');
    expect(right.ticks).toEqual(['01-02T06:00']);
    expect(right.errors).toEqual([]);
    expect(behind.ticks).toEqual([]);
    expect(behind.errors).toEqual([expect.stringContaining('in the future')]);
  });

  it('that was unset at the start does not make decades of ticks due', async () => {
    await using cluster = await alone();
    const machine = new Machine(cluster, '1970-01-01T00:30');
    await machine.start(hourly, all);
    await machine.set('01-01T05:30');
    expect(machine.ticks).toEqual(['01-01T05:00']);
  });

  it.each([1, 2, 3])(
    'that jumps at random on two machines never causes the same tick to run twice (seed %i)',
    async (seed) => {
      await using cluster = await alone();
      const machines = [new Machine(cluster, '01-02T00:30'), new Machine(cluster, '01-02T00:30')];
      const runs = [];
      for (const [i, machine] of machines.entries()) {
        await machine.start(hourly, { missed: ['skip', 'once', 'all'][(seed + i) % 3] }, (run) => runs.push(run));
      }
      const random = seededRandom(seed);
      for (let round = 0; round < 12; round++) {
        const date = short(Date.UTC(2027, 0, 1, 16 + drawBelow(random, 20)));
        await Machine.set(machines.slice(round % 3 === 0 ? 1 : 0), date);
      }
      expect(new Set(runs.map(({ tick }) => +tick)).size).toBe(runs.length);
      expect(runs.length).toBeGreaterThan(2);
      expect(isGrowing(runs.map(({ token }) => token))).toBe(true);
    },
  );
});
