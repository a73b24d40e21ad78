import { describe, expect, it, vi } from 'vitest';
import { after, clock, until } from '../../../../tooling/vitest/virtual-clock.ts';
import { cron } from '../../src/index.ts';
import { alone, instanceKv } from '../support/calendar.ts';
import { everyMinute, failure, ttlsOf } from '../support/helpers.ts';

const toFullMinute = () => after(60_000 - (clock.wallNow() % 60_000));

describe('cron', () => {
  /** Runs one tick, stops, and starts again `lateMs` after the third following tick. Gives the minutes of the runs. */
  async function minutesAfterPause(lateMs, options) {
    await using cluster = await alone();
    await toFullMinute();
    const start = clock.wallNow();
    const minutes = [];
    const run = () =>
      cron(cluster.kv(), 'it', everyMinute, ({ tick }) => minutes.push((tick - start) / 60_000), options);
    const first = run();
    expect(+first.nextTick()).toBe(start + 60_000);
    await after(60_100);
    await first.stop();
    await after(start + 240_000 + lateMs - clock.wallNow());
    await using _ = run();
    await after(start + 300_100 - clock.wallNow());
    return minutes;
  }

  it.each([
    [30_000, { missed: 'skip' }, [1, 4, 5]],
    [30_001, { missed: 'skip' }, [1, 5]],
    [5_001, { graceMs: 5_000 }, [1, 5]],
    [59_000, {}, [1, 4, 5]],
    [59_000, { missed: 'once' }, [1, 4, 5]],
    [0, { missed: 'all' }, [1, 2, 3, 4, 5]],
  ])(
    'that restarts %i ms after the latest missed tick, with the options %j, runs only the ticks at minutes %j',
    async (lateMs, options, expected) => {
      expect(await minutesAfterPause(lateMs, options)).toEqual(expected);
    },
  );

  it("with missed: 'once' runs only the latest of unevenly spaced missed ticks, and stops without an error when its node crashes", async () => {
    await using cluster = await alone();
    await toFullMinute();
    const kv = cluster.kv();
    const start = clock.wallNow();
    const seconds = [];
    const onError = vi.fn();
    await kv.set('_coordination/cron/it/tick', start);
    await after(50_000);
    const run = ({ tick }) => seconds.push((tick - start) / 1_000);
    cron(kv, 'it', '1,2,3,55 * * * * *', run, { missed: 'once', onError });
    await after(6_000);
    await cluster.crash('a');
    const revision = vi.spyOn(kv, 'revision');
    await after(10_000);
    expect(seconds).toEqual([3, 55]);
    expect(onError.mock.calls).toEqual([]);
    expect(revision.mock.calls).toEqual([]);
  });

  it('reads its expression in UTC or the given zone, and resolves H to the same value for the same job name', async () => {
    await using cluster = await alone();
    const nextTick = async (expression, options) => {
      await using job = cron(cluster.kv(), 'it', expression, () => {}, options);
      return job.nextTick().toISOString().slice(11, 19);
    };
    expect(await nextTick(' 0  7 * * * ')).toBe('07:00:00');
    expect(await nextTick('0 7 * * *', { timeZone: 'Asia/Tokyo' })).toBe('22:00:00');
    expect(await nextTick('H H H * * *')).toBe(await nextTick('H H H * * *'));
  });

  it('on stop() aborts the current run, waits for the run to end, and records and reports its failure', async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const onError = vi.fn();
    const signals = [];
    const run = async ({ signal }) => {
      await until(() => signal.aborted, { step: () => after(signals.push(signal) && 100) });
      throw 'x'.repeat(2_000);
    };
    const job = cron(kv, 'it', '* * * * * *', run, { onError });
    await until(() => signals.length > 0);
    const { tick, instance } = await job.lastRun();
    await job.stop();
    const finishedAt = new Date(clock.wallNow()).toISOString();
    expect(await job.lastRun()).toEqual({
      tick,
      startedAt: tick,
      finishedAt,
      state: 'failed',
      error: 'x'.repeat(1_000),
      instance,
    });
    expect(instance).toEqual(expect.stringContaining(`:${process.pid}`));
    expect(await ttlsOf(kv)).toEqual([]);
    expect(onError.mock.calls).toEqual([['x'.repeat(2_000)]]);
  });

  it('does not let a run that has lost its lease end the next run or overwrite its record', async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const finishes = [];
    const jobs = [1, 2].map(() =>
      cron(instanceKv(cluster), 'it', '* * * * * *', () => new Promise((resolve) => finishes.push(resolve)), {
        onError() {},
      }),
    );
    await until(() => finishes.length === 1);
    await kv.revoke((await kv.get('_coordination/cron/it/running')).lease);
    await until(() => finishes.length === 2);
    finishes[0]();
    await after(3_000);
    expect(finishes).toHaveLength(2);
    expect((await jobs[0].lastRun()).state).toBe('running');
  });

  it('reports a persistent cluster error once, never reports a transient error, and continues even if onError throws', async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const reported = [];
    const ticks = [];
    const revision = vi.spyOn(kv, 'revision');
    for (const code of ['NOT_STARTED', 'COMPACTED', 'NO_LEADER', 'NO_LEADER', 'TIMEOUT']) {
      revision.mockRejectedValueOnce(failure(`RAFT_${code}`));
    }
    const warning = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const onError = ({ code }) => expect.unreachable(reported.push(code));
    await using _ = cron(kv, 'it', '* * * * * *', () => ticks.push(1), { onError });
    await until(() => ticks.length === 1);
    revision.mockRejectedValueOnce(failure('RAFT_TIMEOUT'));
    await until(() => ticks.length === 3);
    expect(reported).toEqual(['RAFT_NO_LEADER', 'RAFT_TIMEOUT', 'RAFT_TIMEOUT']);
    expect(warning.mock.calls).toHaveLength(3);
  });
});

it('the stored error of a run has its causes', async () => {
  await using cluster = await alone();
  const error = new Error('fetch failed', { cause: Object.assign(new Error('connect'), { code: 'EPIPE', key: 'k' }) });
  await using job = cron(cluster.kv(), 'sync', '@yearly', () => Promise.reject(error), { onError() {} });
  await job.runNow();
  await after(1_000);
  expect((await job.lastRun()).error).toBe('fetch failed; caused by Error: connect (EPIPE)');
});
