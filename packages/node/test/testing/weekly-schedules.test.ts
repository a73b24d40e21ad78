import { cron, queue } from '@raft/coordination';
import { expect, it, onTestFinished } from 'vitest';
import { createTestCluster } from '../../src/testing/index.ts';

async function startOnSaturday() {
  const cluster = await createTestCluster({ now: '2030-01-05T00:00:00Z' });
  onTestFinished(() => cluster.stop());
  return cluster;
}

const friday = Date.parse('2030-01-11T09:00Z');

it("a cron job and a queue's schedule for 'Friday' run on no other day", async () => {
  const { kv, advance } = await startOnSaturday();
  const ticks = [];
  const payouts = queue(kv, 'payouts');
  payouts.work((job) => void ticks.push(new Date(job.schedule.tick).getTime()));
  await payouts.schedule('weekly', '0 9 * * Friday', null);
  cron(kv, 'weekly', '0 9 * * Friday', ({ tick }) => ticks.push(tick.getTime()));
  await advance(7 * 86_400_000);
  expect(ticks).toEqual([friday, friday]);
});

it("a cron job corrects the due tick that 0.10.0 stored for 'Friday', so that it does not appear overdue", async () => {
  const { kv, advance } = await startOnSaturday();
  const key = '_coordination/cron/weekly/state';
  const misread = cron(kv, 'weekly', '0 9 * * FRI-MON', () => {});
  await advance(1_000);
  await misread.stop();
  await kv.set(key, { ...(await kv.get(key)).value, expression: '0 9 * * Friday' });
  cron(kv, 'weekly', '0 9 * * Friday', () => {});
  await advance(1_000);
  expect((await kv.get(key)).value).toMatchObject({ due: friday, missedTicks: 0 });
});
