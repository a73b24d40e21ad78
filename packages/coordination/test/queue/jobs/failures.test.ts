import { RaftError } from '@raft/core';
import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../../tooling/vitest/kv-cluster.ts';
import { times } from '../../../../../tooling/vitest/lists.ts';
import { after, clock, until } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue, UnrecoverableError } from '../../../src/index.ts';
import { alone, mortalKv, never, outcomeOf, quiet, reasonOf, untilAborted } from '../../support/queues.ts';

describe('a job that crashes its process', () => {
  it.each([
    [{ attempts: 1 }, 1],
    [{ attempts: 2 }, 5],
    [{ attempts: 1, maxStalls: 1 }, 2],
  ])('with the options %j becomes a dead letter after %i deliveries', async (options, starts) => {
    await using one = await alone({ ackWithinMs: 100 });
    const id = await one.jobs.push(1, options);
    for (let i = 0; i < starts; i++) await one.jobs.take();
    expect(await reasonOf(one.jobs.finished(id))).toBe('dead');
  });

  it('becomes a dead letter, while the other jobs of that process do not, in any queue', {
    tags: ['variant'],
  }, async () => {
    await using one = await alone();
    const other = queue(one.kv, 'other');
    await one.jobs.pushMany(times(12, (i) => i === 3));
    await other.pushMany(times(3, () => false));
    let current;
    const start = () => {
      current = mortalKv(one);
      const handler = async ({ value: crashes }) => {
        await after(crashes ? 50 : 300);
        if (!crashes) return;
        current.kill();
        start();
      };
      for (const name of ['q', 'other']) {
        queue(current.kv, name, { ackWithinMs: 1_000 }).work(handler, { concurrency: 10, ...quiet });
      }
    };
    start();
    await after(20_000);
    current.kill();
    expect((await one.jobs.list('dead')).jobs).toMatchObject([{ value: true, stalls: 5, failures: 0 }]);
    expect(await one.jobs.counts()).toMatchObject({ completed: 11 });
    expect(await other.counts()).toMatchObject({ completed: 3 });
  });
});

describe('a job is not penalized', () => {
  const untouched = { state: 'waiting', failures: 0, stalls: 0 };

  it.each([1, 500])('if its node stops within %i ms', async (timeoutMs) => {
    await using cluster = await KvCluster.start();
    const [old, next] = cluster.followers.map((id) => queue(cluster.kv(id), 'q', { attempts: 1, ackWithinMs: 1_000 }));
    await old.pushMany(['taken', 'running']);
    await old.take();
    old.work(never);
    await after(100);
    await cluster.nodes.get(cluster.followers[0]).stop({ timeoutMs });
    await after(2_000);
    expect((await next.list('waiting')).jobs).toMatchObject([untouched, untouched]);
  });

  it('if the process exits right after the stop of its worker', async () => {
    await using one = await alone();
    const id = await one.jobs.push(1, { attempts: 1 });
    const { kv, kill } = mortalKv(one);
    const worker = queue(kv, 'q', { ackWithinMs: 1_000 }).work(never);
    await after(100);
    await worker.stop({ timeoutMs: 0 }).then(kill);
    await after(2_000);
    expect(await one.jobs.get(id)).toMatchObject(untouched);
  });

  it.each([
    new RaftError('RAFT_NO_LEADER', 'no leader'),
    new RaftError('RAFT_TIMEOUT', 'no response'),
    new Error('wrapped', { cause: new RaftError('RAFT_QUOTA_EXCEEDED', 'full') }),
  ])('if its handler throws %s', async (error) => {
    await using one = await alone({ attempts: 1 });
    await using _ = one.jobs.work(({ attempt }) => (attempt < 4 ? Promise.reject(error) : attempt), quiet);
    expect(await one.jobs.finished(await one.jobs.push(1))).toBe(4);
  });

  it('if its handler calls snooze(): the job runs again although it has only one attempt', async () => {
    await using one = await alone({ attempts: 1 });
    const start = clock.now();
    await using _ = one.jobs.work((job) => (job.attempt < 3 ? job.snooze(1_000) : clock.now() - start));
    expect(await one.jobs.finished(await one.jobs.push(1))).toBeGreaterThanOrEqual(2_000);
  });

  it('in an outage that is longer than its claim', { tags: ['variant'] }, async () => {
    await using cluster = await KvCluster.start();
    const jobs = queue(cluster.kv('a'), 'q', { attempts: 1, ackWithinMs: 4_000 });
    await using _ = jobs.work((job) => after(20_000).then(() => job.ack({ result: job.signal.aborted })), quiet);
    const id = await jobs.push(1);
    await after(100);
    await Promise.all(['b', 'c'].map((member) => cluster.crash(member)));
    await after(6_000);
    await cluster.start('b');
    expect(await jobs.finished(id)).toBe(true);
  });

  it('if the map is full when its acknowledgement pushes further jobs: all of those jobs still run', {
    tags: ['variant'],
  }, async () => {
    await using one = await alone({ attempts: 1 });
    const receipts = queue(one.kv, 'receipts');
    await one.jobs.pushMany(times(100, (i) => i));
    const { bytes } = await one.kv.usage();
    await one.kv.setLimits({ quotaBytes: bytes });
    const then = times(3, (i) => receipts.pushStep(i));
    await using _orders = one.jobs.work((job) => job.ack({ then }), { concurrency: 20, ...quiet });
    await after(500);
    expect((await one.kv.usage()).bytes).toBeLessThan(bytes + 300_000);
    let sent = 0;
    await using _receipts = receipts.work(() => void sent++, { concurrency: 20 });
    await until(() => sent === 300);
    expect(await one.jobs.status()).toMatchObject({ dead: 0, failures: 0 });
  });
});

describe('a job fails', () => {
  it('at once by an UnrecoverableError', async () => {
    await using one = await alone();
    await using _ = one.jobs.work(() => Promise.reject(new UnrecoverableError('no such user')), quiet);
    const id = await one.jobs.push(1);
    await expect(one.jobs.finished(id)).rejects.toThrow('UnrecoverableError: no such user');
    expect(await one.jobs.get(id)).toMatchObject({ attempt: 1 });
  });

  it('if a call inside its handler times out', async () => {
    await using one = await alone({ attempts: 1 });
    await using _ = one.jobs.work(() => queue(one.kv, 'empty').take({ timeoutMs: 100 }), quiet);
    expect(await reasonOf(one.jobs.finished(await one.jobs.push(1)))).toBe('dead');
  });

  it.each([untilAborted, never, () => after(150)])(
    'at its runTimeoutMs, and a concurrent job is not aborted (%#)',
    async (slow) => {
      await using one = await alone({ attempts: 1 });
      const ids = [await one.jobs.push(true, { runTimeoutMs: 100 }), await one.jobs.push(false, { timeoutMs: 100 })];
      const handler = (job) => (job.value ? slow(job) : after(500).then(() => job.signal.aborted));
      await using _ = one.jobs.work(handler, { concurrency: 2, ...quiet });
      await expect(one.jobs.finished(ids[0])).rejects.toThrow('runTimeoutMs of 100');
      expect(await one.jobs.finished(ids[1])).toBe(false);
    },
  );

  it.each([
    [Object.assign(new Error('500'), { code: 'E_HTTP', config: 'secret' }), /^Error: 500 \(E_HTTP\)\n +at /],
    [new Error('outer', { cause: { token: 'secret' } }), /^Error: outer\n/],
    [{ message: 'plain', headers: 'secret', toString: () => 'secret' }, /^plain$/],
    [['secret'], /without a name/],
    [
      new TypeError('fetch failed', { cause: Object.assign(new Error('connect'), { code: 'EPIPE', url: 'secret' }) }),
      /^TypeError: fetch failed; caused by Error: connect \(EPIPE\)\n +at /,
    ],
    [
      new Error('a', { cause: new AggregateError([new Error('b', { cause: 'd' }), new RangeError('c')]) }),
      /^Error: a; caused by AggregateError; caused by Error: b; caused by RangeError: c; caused by d\n/,
    ],
    [Object.assign(new Error('invalid'), { errors: ['secret'] }), /^Error: invalid\n/],
    [new Error('x'.repeat(5_000), { cause: new Error('root') }), /x; caused by Error: root$/],
    [((error) => Object.assign(error, { cause: error }))(new Error('loop')), /^Error: loop\n/],
    [new Error('odd', { cause: new Proxy({}, { get: (target) => target.no.such }) }), /^Error: odd\n/],
  ])('with only the name, message, code and stack of its error, and its causes (%#)', async (thrown, stored) => {
    await using one = await alone({ attempts: 1 });
    await using _ = one.jobs.work(() => Promise.reject(thrown), quiet);
    const { details } = await outcomeOf(one.jobs.finished(await one.jobs.push(1)));
    expect(details.error).toMatch(stored);
    expect(details.error).not.toContain('secret');
  });
});

it('a worker does not start a job that it is still running', async () => {
  await using one = await alone();
  const log = [];
  const handler = async (job) => {
    log.push(`start ${job.attempt}`);
    if (job.attempt === 1) await job.nack();
    await after(500);
    log.push(`end ${job.attempt}`);
  };
  await using _ = one.jobs.work(handler, { concurrency: 2 });
  await one.jobs.finished(await one.jobs.push(1));
  expect(log).toEqual(['start 1', 'end 1', 'start 2', 'end 2']);
});

it("the time that a retry waits for the job's previous handler to return does not count towards its runTimeoutMs", async () => {
  await using one = await alone({ runTimeoutMs: 1_000 });
  const handler = async (job) => {
    if (job.attempt === 1) await job.nack();
    return after(800).then(() => job.attempt);
  };
  await using _ = one.jobs.work(handler, { concurrency: 2, ...quiet });
  expect(await one.jobs.finished(await one.jobs.push(1))).toBe(2);
});

describe.each([1, 5])('a run that hangs beyond its runTimeoutMs, at a concurrency of %i,', (concurrency) => {
  it('does not prevent a handler call for each remaining attempt, and the last attempt is marked as such', async () => {
    await using one = await alone({ attempts: 3, backoff: 0, runTimeoutMs: 1_000 });
    const runs = [];
    one.jobs.work((job) => runs.push(job.isLastAttempt) && never(), { concurrency, ...quiet });
    expect(await reasonOf(one.jobs.finished(await one.jobs.push(1)))).toBe('dead');
    expect(runs).toEqual([false, false, true]);
  });

  it('can neither acknowledge its job nor change the order of its group', async () => {
    await using one = await alone({ backoff: 0, runTimeoutMs: 1_000 });
    const log = [];
    const handler = async (job) => {
      await after(job.value === 'a' && job.attempt === 1 ? 2_300 : 600);
      log.push([job.value, job.attempt, await job.ack({ then: [{ type: 'increment', key: 'acks' }] })].join());
    };
    await using _ = one.jobs.work(handler, { concurrency, ...quiet });
    await one.jobs.pushMany(['a', 'b'], { group: 'g' });
    await after(4_000);
    expect(log).toEqual(['a,1,false', 'a,2,true', 'b,1,true']);
    expect((await one.kv.get('acks')).value).toBe(2);
  });
});

it('a snoozed delivery does not count towards isLastAttempt', async () => {
  await using one = await alone({ backoff: 0 });
  const runs = [];
  const handler = (job) => runs.push(job.isLastAttempt) && (job.attempt === 2 ? job.snooze(1) : Promise.reject('no'));
  await using _ = one.jobs.work(handler, quiet);
  await outcomeOf(one.jobs.finished(await one.jobs.push(1)));
  expect(runs).toEqual([false, false, false, false, false, true]);
});

it.each([{}, { attempts: 1_000 }, { backoff: 0 }])(
  'repeated nacks delay a job with a backoff, and other jobs overtake it: %j',
  async (options) => {
    await using one = await alone(options);
    const [bad] = await one.jobs.pushMany([0, 1, 2]);
    await using _ = one.jobs.work((job) => job.value > 0 || job.nack());
    await after(5_000);
    expect(await one.jobs.counts()).toMatchObject({ completed: 2 });
    expect(await one.jobs.get(bad)).toMatchObject({ attempt: 7 });
  },
);

it("the queue status stops counting a killed process's idle workers after ackWithinMs, and keeps counting live workers", async () => {
  await using one = await alone({ ackWithinMs: 2_000 });
  const processes = times(2, () => mortalKv(one));
  for (const { kv } of [...processes, one]) {
    queue(kv, 'q', { ackWithinMs: 2_000 }).work(() => {}, quiet);
    outcomeOf(queue(kv, 'q', { ackWithinMs: 2_000 }).take());
  }
  await after(100);
  processes[0].kill();
  await after(9_000);
  expect(await one.jobs.status()).toMatchObject({ idleWorkers: 4 });
  processes[1].kill();
  await after(2_100);
  expect(await one.jobs.status()).toMatchObject({ idleWorkers: 2 });
  expect(await one.jobs.workers()).toHaveLength(1);
});
