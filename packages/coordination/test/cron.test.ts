import { KvClient } from '@raft/kv';
import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { after, clock, until } from '../../../tooling/vitest/virtual-clock.ts';
import { Schedule } from '../src/cron/schedule.ts';
import { cron } from '../src/index.ts';

const everySecond = '* * * * * *';
const steps = (ticks) => ticks.slice(1).map((tick, i) => (tick - ticks[i]) / 1_000);
const shifted = (cluster, id, offsetMs) => {
  const wallNow = () => clock.wallNow() + offsetMs;
  return new KvClient(cluster.nodes.get(id), {
    clock: { now: () => clock.now(), setTimer: clock.setTimer.bind(clock), wallNow },
  });
};

describe('cron', () => {
  it('runs each tick once, although clocks differ and the leader dies', async () => {
    await using cluster = await KvCluster.start();
    const ticks = [];
    const jobs = cluster.ids.map((id, i) =>
      cron(shifted(cluster, id, i * 700), 'job', everySecond, ({ tick }) => ticks.push(+tick)),
    );
    await until(() => ticks.length === 3);
    await after(100);
    await cluster.crash(cluster.leader);
    await until(() => ticks.length === 8);
    await Promise.all(jobs.map((job) => job.stop()));
    expect(steps(ticks)).toEqual(Array(7).fill(1));
    const lastRun = await jobs[cluster.ids.indexOf(cluster.leader)].lastRun();
    expect(lastRun).toMatchObject({ tick: new Date(ticks[7]).toISOString(), state: 'succeeded' });
  });

  it.each([
    ['skip', [8, 2]],
    ['once', [6, 2]],
    ['all', [2, 2]],
  ])('follows the policy %s after all instances were down', async (missed, expected) => {
    await using cluster = await KvCluster.start(['a']);
    const ticks = [];
    const start = () =>
      cron(cluster.kv(), 'job', '*/2 * * * * *', ({ tick }) => ticks.push(+tick), { missed, graceMs: 500 });
    const first = start();
    await until(() => ticks.length === 1);
    await first.stop();
    await after(7_000);
    await using _ = start();
    await until(() => ticks.length >= 3);
    expect(steps(ticks.slice(0, 3))).toEqual(expected);
  });

  it('never overlaps runs, and continues elsewhere when an instance dies during one', async () => {
    await using cluster = await KvCluster.start();
    const [dying, other] = cluster.followers;
    const runs = [];
    cron(cluster.kv(dying), 'job', everySecond, (run) => new Promise(() => runs.push(run)), { ttlMs: 1_000 });
    await until(() => runs.length === 1);
    await using yearly = cron(cluster.kv(other), 'job', '@yearly', () => {});
    const next = cron(cluster.kv(other), 'job', everySecond, (run) => runs.push(run));
    await after(3_000);
    await next.stop();
    expect([runs.length, (await yearly.lastRun()).state]).toEqual([1, 'running']);
    await cluster.crash(dying);
    await after(1_100);
    expect([runs[0].signal.aborted, (await yearly.lastRun()).state]).toEqual([true, 'interrupted']);
    await using _ = cron(cluster.kv(other), 'job', everySecond, (run) => runs.push(run));
    await until(() => runs.length === 2);
    expect(runs[1].token).toBeGreaterThan(runs[0].token);
  });

  it('remembers and reports a failure, and goes on', async () => {
    await using cluster = await KvCluster.start(['a']);
    const errors = [];
    const fail = () => Promise.reject(new Error('no paper'));
    const job = cron(cluster.kv(), 'job', everySecond, fail, { onError: (error) => errors.push(error.message) });
    expect(await job.lastRun()).toBeNull();
    await until(() => errors.length === 2);
    await job.stop();
    expect([errors, await job.lastRun()]).toMatchObject([
      ['no paper', 'no paper'],
      { state: 'failed', error: 'no paper' },
    ]);
  });

  it('says so when a wrong clock has claimed the future, and recovers as advised', async () => {
    await using cluster = await KvCluster.start(['a']);
    const [ticks, errors] = [[], []];
    const wrong = cron(shifted(cluster, 'a', 86_400_000), 'job', everySecond, () => ticks.push('wrong'));
    await until(() => ticks.length === 1);
    await wrong.stop();
    await using _ = cron(cluster.kv(), 'job', everySecond, () => ticks.push('right'), {
      onError: (error) => errors.push(error),
    });
    await after(2_000);
    expect(errors).toHaveLength(1);
    await cluster.kv().delete(/delete (\S+)$/.exec(errors[0].message)[1]);
    await until(() => ticks.includes('right'));
  });

  it.each([
    [['', {}], 'is not a cron expression'],
    [['* * *', {}], 'is not a cron expression'],
    [['61 * * * *', {}], 'is not a cron expression'],
    [['0 0 30 2 *', {}], 'is not a cron expression'],
    [['@reboot', {}], 'is not a cron expression'],
    [['* * * * *', { timeZone: 'Mars/Olympus' }], 'is not a time zone'],
    [['* * * * *', { timezone: 'UTC' }], "no option 'timezone'"],
    [['* * * * *', { missed: 'never' }], 'missed must be'],
  ])('rejects %j at the call', ([expression, options], message) => {
    expect(() => cron(new KvClient({}), 'job', expression, () => {}, options)).toThrow(message);
  });
});

describe('a schedule', () => {
  function ticksOf(expression, zone, from, count) {
    const schedule = new Schedule(expression, zone, 'job', 0);
    let time = Date.parse(from);
    return Array.from({ length: count }, () => {
      time = schedule.after(time);
      return new Date(time).toISOString().slice(5, 16);
    });
  }

  it('has one daily tick on the days when clocks change', () => {
    const daily = (from) => ticksOf('30 2 * * *', 'Europe/Berlin', from, 3);
    expect(daily('2026-03-28T00:00Z')).toEqual(['03-28T01:30', '03-29T01:30', '03-30T00:30']);
    expect(daily('2026-10-24T00:00Z')).toEqual(['10-24T00:30', '10-25T00:30', '10-26T01:30']);
  });

  it('finds no second tick in a repeated hour, from whatever time it looks', () => {
    const schedule = new Schedule('30 2 * * *', 'Europe/Berlin', 'job', 0);
    const first = Date.parse('2026-10-25T00:30Z');
    for (let minutes = 0; minutes < 200; minutes += 13)
      expect(schedule.latest(first, first + minutes * 60_000)).toBe(first);
  });

  it('finds the latest tick after a long time', () => {
    const schedule = new Schedule('*/5 * * * * *', 'UTC', 'job', 0);
    expect(schedule.latest(5_000, 1e12 + 7_000)).toBe(1e12 + 5_000);
  });
});
