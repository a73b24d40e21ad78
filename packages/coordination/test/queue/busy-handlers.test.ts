import { KvClient } from '@raft/kv';
import { expect, it } from 'vitest';
import { times } from '../../../../tooling/vitest/lists.ts';
import { after, clock, until } from '../../../../tooling/vitest/virtual-clock.ts';
import { cron, queue } from '../../src/index.ts';
import { alone, quiet, untilAborted } from '../support/queues.ts';

/** A client whose handlers can `compute`. `stalls` has the time that they took in each iteration of the event loop. */
function busyClient({ cluster }) {
  const stalls = [];
  let totalMs = 0;
  let stallMs = 0;
  const own = {
    now: () => clock.now() + totalMs,
    wallNow: () => clock.wallNow(),
    setTimer: (callback, delayMs) => clock.setTimer(callback, delayMs),
    defer: (callback) => clock.defer(callback),
  };
  const compute = (ms) => {
    if (stallMs === 0) {
      clock.defer(() => {
        stalls.push(stallMs);
        stallMs = 0;
      });
    }
    totalMs += ms;
    stallMs += ms;
  };
  return { kv: new KvClient(cluster.nodes.get('a'), { clock: own }), compute, stalls };
}

it.each([
  [1, 6, 200, times(6, () => 200)],
  [3, 2, 200, times(6, () => 200)],
  [1, 6, 40, [120, 120]],
  [1, 6, 1, [6]],
])(
  '%i workers with %i jobs that compute for %i ms block the event loop for %j ms',
  async (workers, concurrency, ms, expected) => {
    await using one = await alone();
    const { kv, compute, stalls } = busyClient(one);
    const queues = times(workers, (i) => queue(kv, `q${i}`));
    for (const jobs of queues) await jobs.pushMany(times(concurrency, (i) => i));
    for (const jobs of queues) jobs.work(() => compute(ms), { concurrency, ...quiet });
    await after(100);
    expect(stalls).toEqual(expected);
  },
);

it.each([false, true])(
  'cron jobs of the same tick all run, and do not add up to one stall; stopped meanwhile: %s',
  async (stops) => {
    await using one = await alone();
    const { kv, compute, stalls } = busyClient(one);
    // As in Node, the timers of one moment fire in one iteration.
    const due = new Map();
    kv.clock.setTimer = (callback, delayMs) => {
      const at = clock.now() + delayMs;
      if (delayMs <= 0) return clock.setTimer(callback, 0);
      if (!due.has(at)) clock.setTimer(() => [...due.get(at)].map((fire) => fire()), delayMs);
      due.set(at, (due.get(at) ?? new Set()).add(callback));
      return { cancel: () => due.get(at).delete(callback) };
    };
    const job = ({ signal }) => {
      signal.throwIfAborted();
      compute(200);
      if (stops) clock.defer(() => schedules.map((schedule) => schedule.stop()));
    };
    const schedules = times(3, (i) => cron(kv, `c${i}`, '* * * * *', job, quiet));
    await until(() => stalls.length > 0);
    await after(1_000);
    expect(stalls).toEqual([200, 200, 200]);
  },
);

it.each(['stop', 'pause'])('%s() gives back the jobs that wait for their start', async (method) => {
  await using one = await alone();
  const { kv, compute, stalls } = busyClient(one);
  await one.jobs.pushMany(times(5, (i) => i));
  const handler = () => {
    compute(200);
    clock.defer(() => worker[method]());
  };
  const worker = queue(kv, 'q').work(handler, { concurrency: 5, ...quiet });
  await after(100);
  expect(stalls).toEqual([200]);
  expect(await one.jobs.counts()).toMatchObject({ waiting: 4, active: 0 });
});

it('jobs that wait for their start count towards the concurrency', async () => {
  await using one = await alone();
  const { kv, compute } = busyClient(one);
  await one.jobs.pushMany(times(20, (i) => i));
  const handler = (job) => {
    compute(200);
    return job.value === 0 ? job.ack() : untilAborted(job);
  };
  queue(kv, 'q').work(handler, { concurrency: 5, ...quiet });
  await after(100);
  expect(await one.jobs.counts()).toMatchObject({ waiting: 14, active: 5 });
});
