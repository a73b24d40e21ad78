import { describe, expect, it, vi } from 'vitest';
import { after, until } from '../../../../tooling/vitest/virtual-clock.ts';
import { cron, cronSchedule, listSchedules, queue } from '../../src/index.ts';
import { alone, instanceKv, keyOf, Machine, short } from '../support/calendar.ts';

const everySecond = '* * * * * *';
const forever = () => new Promise(() => {});
const thrower = (value) => () => {
  throw value;
};

describe('a job', () => {
  it('keeps its name from a second job, also when an earlier job of that name is stopped again', async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const start = () => cron(kv, 'report', everySecond, () => {});
    const earlier = start();
    await earlier.stop();
    await using _ = start();
    await earlier.stop();
    expect(start).toThrow("already runs a cron job named 'report'");
  });

  it("can await its own stop(), and two jobs can await each other's stop()", async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const log = [];
    const stopping = (name, other) =>
      cron(kv, name, everySecond, () =>
        after(10)
          .then(() => jobs[other].stop())
          .then(() => log.push(name)),
      );
    const jobs = { own: stopping('own', 'own'), a: stopping('a', 'b'), b: stopping('b', 'a') };
    await until(() => log.length === 3);
    await using _ = cron(kv, 'own', everySecond, () => log.push('next'));
    await until(() => log.length === 4);
    expect(log).toEqual(['own', 'b', 'a', 'next']);
  });

  it('that hangs is reported by its instance and by the others', async () => {
    await using cluster = await alone();
    const errors = [];
    const started = vi.fn(forever);
    const start = (id) =>
      cron(instanceKv(cluster), 'job', everySecond, started, {
        ttlMs: 2_000,
        onError: (e) => errors.push([id, e.message]),
      });
    for (const id of [1, 2]) start(id);
    await after(8_000);
    const message = expect.stringMatching(/has not ended, and holds up .* timeoutMs/);
    expect(started.mock.calls).toHaveLength(1);
    expect(errors.sort()).toEqual([
      [1, message],
      [2, message],
    ]);
  });

  it.each([
    [
      'heeds its signal',
      ({ signal }) => new Promise((done) => signal.addEventListener('abort', () => done(after(100)))),
      400,
    ],
    ['hangs', forever, 600],
    ['fails after it was left behind', () => after(700).then(thrower('late')), 600],
  ])('that %s fails after timeoutMs, and the schedule goes on', async (_, run, endsAfterMs) => {
    await using cluster = await alone();
    const errors = [];
    const started = vi.fn(run);
    const job = cron(cluster.kv(), 'job', everySecond, started, {
      timeoutMs: 300,
      onError: (e) => errors.push(e.code),
    });
    await until(() => started.mock.calls.length === 2);
    const { lastFailure, failures } = await job.status();
    expect(errors).toEqual(['RAFT_TIMEOUT']);
    expect(failures).toBe(1);
    expect(started.mock.calls[0][0].signal.reason.code).toBe('RAFT_TIMEOUT');
    expect(Date.parse(lastFailure.finishedAt) - Date.parse(lastFailure.startedAt)).toBe(endsAfterMs);
  });

  it('that still hangs after its lease was revoked is recorded as interrupted, and the same instance starts the next run', async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const started = vi.fn(forever);
    const job = cron(kv, 'job', everySecond, started, { ttlMs: 1_000, onError() {} });
    await until(() => started.mock.calls.length === 1);
    await kv.revoke((await kv.get(keyOf('running'))).lease);
    expect(await job.status()).toMatchObject({ failures: 1, lastFailure: { state: 'interrupted' } });
    await until(() => started.mock.calls.length === 2);
    expect((await job.status()).failures).toBe(1);
  });

  it('keeps running on schedule whatever it throws, even if onError throws or hangs', async () => {
    await using cluster = await alone();
    const revoked = Proxy.revocable({}, {});
    revoked.revoke();
    const unreadable = Object.defineProperty(new Error(), 'message', { get: thrower(1) });
    const values = [undefined, Symbol('no'), Object.create(null), revoked.proxy, unreadable, `x${'😀'.repeat(600)}`];
    const failures = [...values.map(thrower), () => ({ then: thrower(null) }), () => Promise.reject(revoked.proxy)];
    const runs = [...failures];
    const handlers = [forever, ...failures.slice(1)];
    const warning = vi.spyOn(process, 'emitWarning').mockReturnValue();
    await using job = cron(cluster.kv(), 'job', everySecond, () => runs.shift()?.(), {
      onError: () => handlers.shift()(),
    });
    await after(9_500);
    expect(await job.status()).toMatchObject({ failures: 8, lastRun: { state: 'succeeded' } });
    expect(warning.mock.calls.filter(([text]) => text.includes('onError has thrown'))).toHaveLength(7);
  });
});

describe("the transaction steps in cron's steps option", () => {
  it('push a job in the same log entry that claims the tick', async () => {
    await using cluster = await alone();
    const machine = new Machine(cluster, '01-01T00:30');
    const steps = ({ tick }) => [queue(machine.kv, 'ticks').pushStep(short(tick))];
    for (const _ of [1, 2]) await machine.start('@hourly', { missed: 'all' }, { steps });
    await machine.set('01-01T02:00');
    const { entries } = await machine.kv.range({ prefix: '_coordination/queue/ticks/jobs/' });
    expect(entries.map(({ value }) => value)).toEqual(['01-01T01:00', '01-01T02:00']);
    expect(entries[1].version).toBe((await machine.kv.get(keyOf('tick'))).version);
  });

  it('count as a failed run if they throw or cannot be applied, and later ticks still run', async () => {
    await using cluster = await alone();
    const machine = new Machine(cluster, '01-01T00:30');
    await machine.kv.set('text', 'a');
    const results = [
      thrower(1),
      async () => thrower(1)(),
      () => [{ type: 'sett' }],
      () => [{ type: 'increment', key: 'text' }],
    ];
    const job = await machine.start('@hourly', { missed: 'all' }, { steps: () => results.shift()?.() ?? [] });
    await machine.set('01-01T05:00');
    expect(await job.status()).toMatchObject({ runs: 5, failures: 4, lastRun: { state: 'succeeded' } });
    expect(machine.errors).toHaveLength(4);
  });
});

describe('a schedule', () => {
  it('stays paused on all instances and across restarts, and does not catch up on the ticks of the pause', async () => {
    await using cluster = await alone();
    const machine = new Machine(cluster, '01-01T00:30');
    const first = await machine.start('@hourly', { missed: 'all' });
    await first.pause();
    await first.stop();
    const job = await machine.start('@hourly', { missed: 'all' });
    await machine.set('01-01T03:30');
    expect(await job.status()).toMatchObject({ paused: true, nextTicks: [], overdueMs: 0 });
    await cronSchedule(machine.kv, 'job').resume();
    await job.stop();
    await machine.set('01-01T04:30');
    await job.resume();
    await machine.start('@hourly', { missed: 'all' });
    expect((await job.status()).missedTicks).toBe(0);
    expect(machine.ticks).toEqual(['01-01T04:00']);
  });

  it('runs once on one instance after runNow, even while paused, and keeps its scheduled ticks', async () => {
    await using cluster = await alone();
    const machine = new Machine(cluster, '01-01T00:30');
    const job = await machine.start('@hourly');
    await machine.start('@hourly');
    await machine.set('01-01T01:00', '01-01T01:10');
    await job.pause();
    await job.runNow();
    await after(10);
    expect(await job.lastRun()).toMatchObject({ manual: true, state: 'succeeded' });
    await job.resume();
    await machine.set('01-01T02:00');
    expect(machine.ticks).toEqual(['01-01T01:00', '01-01T01:10', '01-01T02:00']);
    expect(machine.tokens[1]).toBe(machine.tokens[0] + 1);
  });

  it('is shown as overdue while no instance runs, counts each missed tick once, and can be removed', async () => {
    await using cluster = await alone();
    const machine = new Machine(cluster, '01-01T00:30');
    await (await machine.start('@hourly')).stop();
    await machine.set('01-01T03:30');
    const [{ name, overdueMs, nextTicks }] = await listSchedules(machine.kv);
    expect(name).toBe('job');
    expect(Math.floor(overdueMs / 60_000)).toBe(150);
    expect(short(nextTicks[4])).toBe('01-01T08:00');
    const jobs = [
      await machine.start('@hourly', { missed: 'skip' }),
      await machine.start('@hourly', { missed: 'skip' }),
    ];
    const schedule = cronSchedule(machine.kv, 'job');
    expect(await schedule.status()).toMatchObject({ overdueMs: 0, missedTicks: 3, runs: 0 });
    await machine.set('01-01T05:00');
    expect(await schedule.status()).toMatchObject({ missedTicks: 4, runs: 1 });
    await Promise.all(jobs.map((job) => job.stop()));
    await machine.kv.set(keyOf('running'), 'elsewhere');
    await expect(schedule.remove()).rejects.toThrow('run in progress');
    await machine.kv.delete(keyOf('running'));
    expect(await schedule.remove()).toBe(true);
    expect(await schedule.remove()).toBe(false);
    expect(await schedule.status()).toBeNull();
    for (const method of ['pause', 'resume', 'runNow']) await expect(schedule[method]()).rejects.toThrow('no schedule');
    expect(await machine.kv.count('')).toBe(0);
  });

  it('reads and writes nothing while it waits', async () => {
    await using cluster = await alone();
    const machine = new Machine(cluster, '01-01T00:01');
    const node = cluster.nodes.get('a');
    await machine.start('@hourly');
    const calls = ['read', 'apply', 'watch'].map((method) => vi.spyOn(node, method));
    await machine.set('01-01T00:20', '01-01T00:59');
    expect(calls.map(({ mock }) => mock.calls)).toEqual([[], [], []]);
    expect(machine.ticks).toEqual([]);
  });
});
