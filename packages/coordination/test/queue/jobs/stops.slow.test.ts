/**
 * Tests how worker stops count against jobs, in situations with conflicting goals. docs/internals/queue.md ranks the
 * goals.
 */
import { expect, it } from 'vitest';
import { times } from '../../../../../tooling/vitest/lists.ts';
import { after, clock } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../../src/index.ts';
import { alone, mortalKv, quiet, reportUncaught, untilAborted } from '../../support/queues.ts';

const s = 1_000;
const min = 60_000;
const hour = 3_600_000;

/**
 * Workers under a supervisor. A job is `{ ms, poison?, resumes? }`, and a poison job ends its process after `ms`. The
 * cause of an end is an `exception`, a `kill`, or any other `stop`, as by a deploy or on an unhandled rejection.
 */
async function fleetOf(workers, concurrency) {
  const one = await alone();
  const processes = new Set();
  const workedMs = new Map();
  const done = new Set();
  const fleet = { ...one, restarts: 0, done, restart, timeUntil, isEmpty: async () => (await one.jobs.size()) === 0 };

  function start() {
    const process = mortalKv(one);
    const handler = async (job) => {
      const { ms, poison, resumes } = job.value;
      const startedAt = clock.now();
      const before = resumes ? (workedMs.get(job.id) ?? 0) : 0;
      const aborted = untilAborted(job);
      await Promise.race([after(ms - before), aborted]).finally(() =>
        workedMs.set(job.id, before + clock.now() - startedAt),
      );
      if (!poison) return void done.add(job.id);
      void restart(poison, process);
      await aborted;
    };
    // Long claims need few renewals, which keeps hours of virtual time cheap.
    queue(process.kv, 'q', { ackWithinMs: 20 * min }).work(handler, { concurrency, ...quiet });
    processes.add(process);
  }

  async function restart(cause, process = [...processes][0]) {
    processes.delete(process);
    fleet.restarts++;
    if (cause === 'exception') reportUncaught();
    await (cause === 'kill' ? process.kill() : process.stop());
    await after(2 * s);
    start();
  }

  async function timeUntil(isMet) {
    const startedAt = clock.now();
    while (!(await isMet()) && clock.now() - startedAt < 8 * hour) {
      await after(clock.now() - startedAt < min ? 5 * s : min);
    }
    return clock.now() - startedAt;
  }

  times(workers, start);
  return fleet;
}

it.each([
  ['one unrelated exception', { count: 50, ms: 30 * s, causes: ['exception'], withinMs: 35 * s }],
  [
    'one unrelated exception, with maxStalls',
    { count: 50, ms: 30 * s, causes: ['exception'], options: { maxStalls: 1 }, withinMs: 35 * s },
  ],
  ['two unrelated exceptions', { count: 50, ms: 30 * s, causes: ['exception', 'exception'], withinMs: min }],
  [
    'a release that crashes 40 times',
    { count: 40, ms: min, concurrency: 10, causes: times(40, () => 'exception'), withinMs: 45 * min },
  ],
  [
    'three deploys of ten workers',
    { count: 1, ms: hour, workers: 10, causes: times(30, () => 'stop'), withinMs: 62 * min },
  ],
  [
    'a worker that is recycled every 5 minutes',
    { count: 1, ms: 4 * hour, resumes: true, gapMs: 5 * min, causes: times(48, () => 'stop'), withinMs: hour },
  ],
])('healthy jobs finish after %s', async (_, row) => {
  const { count, ms, resumes = false, causes, options, withinMs, workers = 1, concurrency = 50, gapMs = 15 * s } = row;
  await using fleet = await fleetOf(workers, concurrency);
  await fleet.jobs.pushMany(
    times(count, () => ({ ms, resumes })),
    { attempts: 1, ...options },
  );
  for (const cause of causes) await after(gapMs).then(() => fleet.restart(cause));
  expect(await fleet.timeUntil(fleet.isEmpty)).toBeLessThanOrEqual(withinMs);
  expect(fleet.done.size).toBe(count);
});

it.each([2, 5])('the oldest job of a backlog keeps its place through %i deploys', async (deploys) => {
  await using fleet = await fleetOf(1, 2);
  const [first] = await fleet.jobs.pushMany(times(150, () => ({ ms: 5 * min })));
  for (let i = 0; i < deploys; i++) await after(min).then(() => fleet.restart('stop'));
  expect(await fleet.timeUntil(() => fleet.done.has(first))).toBeLessThanOrEqual(11 * min);
});

it.each([
  ['exception', {}, 25],
  ['exception', { attempts: 1 }, 25],
  ['exception', { maxStalls: 4 }, 6],
  ['stop', {}, 105],
  ['stop', { attempts: 1 }, 105],
  ['kill', {}, 5],
])(
  'a job that ends its process (by %s, options %j) becomes a dead letter after %i restarts, and all other jobs complete',
  async (poison, options, restarts) => {
    await using fleet = await fleetOf(1, 10);
    const { jobs } = fleet;
    await jobs.setOrdering({ skipDeadLetters: true });
    await jobs.pushMany(
      times(8, () => ({ ms: options.attempts ? 10 * min : 50 * s })),
      options,
    );
    await after(20 * s);
    const [id] = await jobs.pushMany([{ ms: 100, poison }, { ms: 10 }], { group: 'g', ...options });
    await fleet.timeUntil(fleet.isEmpty);
    expect(await jobs.get(id)).toMatchObject({ state: 'dead', failures: 0, stalls: 5 });
    expect([fleet.restarts, fleet.done.size]).toEqual([restarts, 9]);
  },
);

it.each([
  [{}, 'dead'],
  [{ maxStalls: 4 }, 'completed'],
  [{ maxStalls: 20 }, 'completed'],
])(
  'beside a job with %j that throws at every run, a healthy one with a maxStalls of 4 is %s',
  async (options, state) => {
    await using fleet = await fleetOf(1, 10);
    const id = await fleet.jobs.push({ ms: 30 * min }, { maxStalls: 4 });
    await fleet.jobs.push({ ms: 100, poison: 'exception' }, options);
    const stateOf = async () => (await fleet.jobs.get(id))?.state ?? 'completed';
    await fleet.timeUntil(async () => ['dead', 'completed'].includes(await stateOf()));
    expect(await stateOf()).toBe(state);
  },
);
