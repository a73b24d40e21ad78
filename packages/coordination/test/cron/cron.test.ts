import { KvClient } from '@raft/kv';
import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after, clock, until } from '../../../../tooling/vitest/virtual-clock.ts';
import { cron } from '../../src/index.ts';
import { instanceKv } from '../support/calendar.ts';

const everySecond = '* * * * * *';
const steps = (ticks) => ticks.slice(1).map((tick, i) => (tick - ticks[i]) / 1_000);
const shifted = (cluster, id, offsetMs) => {
  const wallNow = () => clock.wallNow() + offsetMs;
  return new KvClient(cluster.connection(id), {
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
  ])(
    'handles the ticks that passed while all instances were down according to the option missed: %s',
    async (missed, expected) => {
      await using cluster = await KvCluster.start(['a']);
      const ticks = [];
      const start = () =>
        cron(
          cluster.kv(),
          'job',
          '*/2 * * * * *',
          ({ tick }) => ticks.push(+tick),
          missed === 'skip' ? { graceMs: 500 } : { missed },
        );
      const first = start();
      await until(() => ticks.length === 1);
      await first.stop();
      await after(7_000);
      await using _ = start();
      await until(() => ticks.length >= 3);
      expect(steps(ticks.slice(0, 3))).toEqual(expected);
    },
  );

  it('never overlaps runs, and continues elsewhere when an instance dies during one', async () => {
    await using cluster = await KvCluster.start();
    const [dying, other] = cluster.followers;
    const runs = [];
    cron(cluster.kv(dying), 'job', everySecond, (run) => new Promise(() => runs.push(run)), {
      ttlMs: 1_000,
      onError() {},
    });
    await until(() => runs.length === 1);
    await using yearly = cron(instanceKv(cluster, other), 'job', '@yearly', () => {}, { onError() {} });
    const next = cron(cluster.kv(other), 'job', everySecond, (run) => runs.push(run));
    await after(3_000);
    await next.stop();
    expect(runs).toHaveLength(1);
    expect((await yearly.lastRun()).state).toBe('running');
    await cluster.crash(dying);
    await after(1_100);
    expect(runs[0].signal.aborted).toBe(true);
    expect((await yearly.lastRun()).state).toBe('interrupted');
    await using _ = cron(cluster.kv(other), 'job', everySecond, (run) => runs.push(run), { onError() {} });
    await until(() => runs.length === 2);
    expect(runs[1].token).toBeGreaterThan(runs[0].token);
  });

  it('records and reports a failed run, and runs the next tick', async () => {
    await using cluster = await KvCluster.start(['a']);
    const errors = [];
    const fail = () => Promise.reject(new Error('no paper'));
    const job = cron(cluster.kv(), 'job', everySecond, fail, { onError: (error) => errors.push(error.message) });
    expect(await job.lastRun()).toBeNull();
    await until(() => errors.length === 2);
    await job.stop();
    expect(await job.lastRun()).toMatchObject({ state: 'failed', error: 'no paper' });
    expect(errors).toMatchObject(['no paper', 'no paper']);
  });

  it.each([
    [['', {}], 'is not a cron expression'],
    [['* * *', {}], 'is not a cron expression'],
    [['61 * * * *', {}], 'is not a cron expression'],
    [['0 0 30 2 *', {}], 'is not a cron expression'],
    [['0 0 31 4,6 *', {}], 'a day that the month has'],
    [['0 0 * * MON-SUX', {}], 'is not a cron expression'],
    [['1,,1 * * * *', {}], 'is not a cron expression'],
    [['* * * * *', { timeoutMs: 0 }], 'timeoutMs must be'],
    [['@reboot', {}], 'is not a cron expression'],
    [['* * * * *', { timeZone: 'Mars/Olympus' }], 'is not a time zone'],
    [['* * * * *', { timezone: 'UTC' }], "no option 'timezone'"],
    [['* * * * *', { missed: 'never' }], 'missed must be'],
  ])('rejects %j at the call', ([expression, options], message) => {
    expect(() => cron(new KvClient({}), 'job', expression, () => {}, options)).toThrow(message);
  });
});
