import { expect, it } from 'vitest';
import { LoneMap } from '../../../../tooling/vitest/lone-map.ts';
import { queue } from '../../src/index.ts';
import { alone } from '../support/queues.ts';

/** The calls that take options, each with its other arguments. */
const calls = {
  ...{ push: [1], pushMany: [[1]], take: [], finished: ['a'], size: [], counts: [], status: [], list: ['dead'] },
  ...{ get: ['a'], cancel: ['a'], retry: ['a'], remove: ['a'], retryAll: [], removeAll: ['dead'] },
  ...{ schedule: ['a', '@daily', 1], unschedule: ['a'], getSchedule: ['a'], schedules: [] },
  ...{ workers: [], configureWorker: ['a', {}], pause: [], resume: [], setLimits: [{}], setRetention: [{}] },
  setOrdering: [{ skipDeadLetters: true }],
};

it.each(Object.entries(calls))('%s names itself in the error for a wrong option', async (name, args) => {
  const jobs = queue(new LoneMap().kv, 'q');
  await expect(jobs[name](...args, { timeoutMs: '5s' })).rejects.toThrow(name);
});

it('every call is aborted by its signal', async () => {
  await using one = await alone();
  const signal = AbortSignal.abort('enough');
  for (const [name, args] of Object.entries(calls)) {
    await expect(one.jobs[name](...args, { signal }), name).rejects.toBe('enough');
  }
});

it('removeAll rejects an age that is passed in place of its options', async () => {
  await expect(queue(new LoneMap().kv, 'q').removeAll('dead', 60_000)).rejects.toThrow('options must be an object');
});

it.each([
  ['pushStep', (jobs) => jobs.pushStep(1, { jobId: 'a' })],
  ['ackWithinMs', (_, kv) => queue(kv, 'q', { ackWithinMs: 0 })],
  ['keepResultsMs', (_, kv) => queue(kv, 'q', { keepResultsMs: -1 })],
  ['onError', (jobs) => jobs.work(() => {}, { onError: 'log' })],
  ['concurrency', (jobs) => jobs.configureWorker('a', { concurrency: 0 })],
  ['paused', (jobs) => jobs.configureWorker('a', { paused: 'yes' })],
  ['from', (jobs) => jobs.events({ from: 0 })],
  ['limit', (jobs) => jobs.schedules({ limit: 1_001 })],
  ['failed', (jobs) => jobs.setRetention({ failed: {} })],
])('a wrong value of %s is rejected with an error that names the option', async (name, call) => {
  const { kv } = new LoneMap();
  await expect(async () => call(queue(kv, 'q'), kv)).rejects.toThrow(name);
});
