// @module-tag variant

import { queue } from '@raft/coordination';
import { expect, it } from 'vitest';
import { range } from '../../../../tooling/vitest/lists.ts';
import { createTestCluster } from '../../src/testing/index.ts';

it('advance runs all jobs that fall due at one instant, however many wake-ups they take', async () => {
  await using cluster = await createTestCluster();
  const reminders = queue(cluster.kv, 'reminders');
  let runs = 0;
  reminders.work(() => void runs++, { concurrency: 500 });
  await reminders.pushMany(range(5_000), { delayMs: 60_000 });
  await cluster.advance(59_999);
  expect(runs).toBe(0);
  await cluster.advance(1);
  expect(runs).toBe(5_000);
});

it('advance runs the jobs that a scheduled job pushes to a queue with a rate limit', async () => {
  await using cluster = await createTestCluster({ now: '2030-01-01T00:05:00Z' });
  const digests = queue(cluster.kv, 'digests');
  const mails = queue(cluster.kv, 'mails');
  await mails.setLimits({ rate: { limit: 10, windowMs: 1_000 } });
  let sent = 0;
  mails.work(() => void sent++, { concurrency: 10 });
  digests.work((job) => job.ack({ then: range(10).map((n) => mails.pushStep(n)) }));
  await digests.schedule('digest', '*/10 * * * *', null);
  await cluster.advance(3_600_000);
  expect(sent).toBe(60);
});

it('a state machine that never moves its wake time does not keep time from advancing', async () => {
  let wakes = 0;
  class Stuck {
    apply() {}
    query() {}
    nextWakeTime = () => 0;
    onWake = () => void wakes++;
    async *snapshot() {}
    async restore() {}
  }
  await using cluster = await createTestCluster({ stateMachine: Stuck });
  await cluster.apply('start');
  await cluster.advance(24 * 3_600_000);
  expect(wakes).toBeGreaterThan(1_000);
  expect(wakes).toBeLessThan(1_100);
});
