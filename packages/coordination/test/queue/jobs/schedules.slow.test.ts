import { describe, expect, it } from 'vitest';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';
import { after, clock } from '../../../../../tooling/vitest/virtual-clock.ts';
import { Schedule } from '../../../src/calendar/schedule.ts';
import { queue } from '../../../src/index.ts';
import { alone } from '../../support/queues.ts';

const hourMs = 3_600_000;

function calendar() {
  const map = new LoneMap();
  map.date = Math.ceil(clock.wallNow() / (24 * hourMs)) * 24 * hourMs;
  const pass = (ms) => {
    map.date += ms;
    map.time += ms;
    while (map.machine.nextWakeTime() <= map.time) map.wakeAt(map.time);
  };
  return { map, pass, jobs: queue(map.kv, 'q') };
}

it('a schedule pushes at each tick until it is removed', async () => {
  await using one = await alone();
  await one.jobs.schedule('customer/7', '*/2 * * * * *', Buffer.of(7), { priority: 3 });
  const first = await one.jobs.take();
  const second = await one.jobs.take();
  expect(second).toMatchObject({
    value: Buffer.of(7),
    schedule: { id: 'customer/7', tick: first.schedule.tick + 2_000 },
  });
  expect(await one.jobs.get(first.id)).toMatchObject({ priority: 3 });
  expect(await one.jobs.unschedule('customer/7')).toBe(true);
  await after(5_000);
  expect(await one.jobs.status()).toMatchObject({ waiting: 0, schedules: 0 });
});

it.each([
  ['30 2 * * SUN', 'Europe/Berlin'],
  ['30 1 * * SUN', 'America/New_York'],
  ['H 2 L * 5L', 'Australia/Lord_Howe'],
  ['0 9 * * MON#2', 'Asia/Kolkata'],
])('the job schedule %s in the zone %s has the same ticks as cron()', async (expression, timeZone) => {
  const { map, pass, jobs } = calendar();
  const expected = new Schedule(expression, timeZone, 'id', map.date).list(map.date, 110);
  await jobs.schedule('id', expression, 1, { timeZone });
  for (let i = 0; i < 110; i++) pass(map.machine.nextWakeTime() - map.time);
  expect((await jobs.list('waiting', { limit: 200 })).jobs.map(({ schedule }) => schedule.tick)).toEqual(expected);
});

it('10,000 schedules write nothing until their tick, which is split into log entries of bounded size', async () => {
  const { map, pass, jobs } = calendar();
  for (let i = 0; i < 10_000; i++) await jobs.schedule(`customer-${i}`, '@daily', i);
  expect(map.machine.nextWakeTime()).toBe(24 * hourMs);
  const { index } = map;
  pass(24 * hourMs);
  expect(await jobs.size()).toBe(10_000);
  expect(map.index - index).toBeGreaterThan(10);
  const { next } = await jobs.schedules({ limit: 2 });
  expect((await jobs.schedules({ after: next, limit: 1 })).schedules).toMatchObject([{ id: 'customer-10', value: 10 }]);
}, 60_000);

it('a schedule that missed several ticks in a full map pushes just one job once there is room, even if it was updated meanwhile', async () => {
  const { map, pass, jobs } = calendar();
  await jobs.schedule('id', '@hourly', 1);
  await map.kv.setLimits({ quotaBytes: 1 });
  pass(3 * hourMs);
  expect(await jobs.size()).toBe(0);
  await map.kv.setLimits({ quotaBytes: null });
  await jobs.schedule('id', '0 * * * *', 2);
  pass(60_000);
  expect((await jobs.list('waiting')).jobs).toMatchObject([{ value: 2 }]);
});

it('a schedule continues after a clock that was ahead is corrected', async () => {
  const { map, pass, jobs } = calendar();
  map.date += 1_000 * hourMs;
  await jobs.schedule('id', '@hourly', 1);
  pass(hourMs);
  map.date -= 1_000 * hourMs;
  pass(hourMs);
  pass(hourMs);
  expect(await jobs.size()).toBe(2);
});

it('one log entry pushes at most about 16 MiB of scheduled jobs', async () => {
  const { map, jobs } = calendar();
  for (let i = 0; i < 18; i++) await jobs.schedule(i, '@hourly', 'x'.repeat(1_000_000));
  map.date += hourMs;
  map.wakeAt(hourMs);
  expect(await jobs.size()).toBe(17);
});

it('a full map takes no new schedule', async () => {
  const { map, jobs } = calendar();
  await map.kv.setLimits({ quotaBytes: 1 });
  await expect(jobs.schedule('id', '@hourly', 1)).rejects.toMatchObject({ code: 'RAFT_QUOTA_EXCEEDED' });
});

it.each(['due', 'tick', 'rule'])('a stored schedule with an invalid %s counts as absent', async (field) => {
  const { map, jobs } = calendar();
  const key = '_coordination/queue/q/schedules/id';
  await jobs.schedule('id', '@hourly', 1);
  await map.kv.set(key, { ...(await map.kv.get(key)).value, [field]: -1 });
  expect((await jobs.schedules()).schedules).toEqual([]);
});

describe('a leader whose clock is behind repeats no tick', () => {
  const ticksOf = async (jobs) => (await jobs.list('waiting')).jobs.map(({ schedule }) => schedule.tick);

  it('of a frequent schedule', async () => {
    const { map, pass, jobs } = calendar();
    const start = map.date;
    await jobs.schedule('id', '* * * * * *', 1);
    pass(1_000);
    map.date -= 3_000;
    for (let i = 0; i < 4; i++) pass(1_000);
    expect(await ticksOf(jobs)).toEqual([start + 1_000, start + 2_000]);
  });

  it('of a schedule that is set again', async () => {
    const { map, pass, jobs } = calendar();
    await jobs.schedule('id', '@daily', 1);
    pass(24 * hourMs);
    map.date -= 3_000;
    for (let i = 0; i < 2; i++) await jobs.schedule('id', '@daily', 1);
    pass(hourMs);
    expect(await ticksOf(jobs)).toHaveLength(1);
  });
});

it.each([
  [['id', '* *', 1], 'not a cron expression'],
  [['id', '@daily', 1, { timeZone: 'Mars' }], 'not a time zone'],
  [['id', '@daily', 1, { delayMs: 1 }], 'delayMs'],
  [['id', '@daily'], 'missing'],
  [['', '@daily', 1], 'id must be'],
])('schedule rejects %j', async (args, message) => {
  await expect(calendar().jobs.schedule(...args)).rejects.toThrow(message);
});
