import { expect, it } from 'vitest';
import { times } from '../../../../tooling/vitest/lists.ts';
import { LoneMap } from '../../../../tooling/vitest/lone-map.ts';
import { queue } from '../../src/index.ts';
import { stepsOn } from '../support/queues.ts';

it.each([
  ['are atomic for up to 1,000 jobs', 6, 1_000, 1],
  ['take short steps for the jobs above that', 6, 1_200, 5],
  ['keep the steps of version 5 until the cluster is upgraded', 5, 1_200, 2],
])('retryAll and removeAll %s', async (_, version, length, entries) => {
  const map = new LoneMap({ version });
  const jobs = queue(map.kv, 'q', { attempts: 1 });
  await jobs.pushMany(Array.from({ length }, (_, i) => i));
  for (let i = 0; i < length; i++) await (await jobs.take()).nack({ error: 'failed' });
  for (const run of [() => jobs.retryAll(), () => jobs.removeAll('waiting')]) {
    const before = map.index;
    expect([await run(), map.index - before]).toEqual([length, entries]);
  }
});

it('skipping dead letters releases many groups in several log entries', async () => {
  const map = new LoneMap();
  const jobs = queue(map.kv, 'q');
  const count = 5_010;
  await jobs.pushMany(
    times(2 * count, (i) => i),
    { each: (i) => ({ group: `g${i % count}` }) },
  );
  while ((await stepsOn(map).deliver({ action: 'fail', isFinal: true }, 500)).length > 0);
  expect(await jobs.status()).toMatchObject({ heldJobs: count });
  await jobs.setOrdering({ skipDeadLetters: true });
  expect(await jobs.status()).toMatchObject({ heldJobs: 10 });
  map.wakeAt(map.machine.nextWakeTime());
  expect(await jobs.status()).not.toHaveProperty('heldJobs');
});
