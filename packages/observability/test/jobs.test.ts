import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { after, clock } from '../../../tooling/vitest/virtual-clock.ts';
import { cron, queue } from '../../coordination/src/index.ts';
import { instrument } from '../src/index.js';

/** The samples of queues and schedules, by their names and their own labels. */
async function scrape({ metrics }) {
  await after(1);
  const lines = [
    ...(await metrics()).body.matchAll(/^raft_((?:queue|cron)_\w+)\{cluster="\w+",node="a",(.*)\} (\S+)$/gm),
  ];
  return Object.fromEntries(lines.map(([, name, labels, value]) => [`${name} ${labels}`, Math.round(Number(value))]));
}

it('a member reports depth, age, failures, and overdue and missed ticks', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const instrumented = instrument(cluster.nodes.get('a'));
  const mails = queue(kv, 'mail');
  await mails.pushMany([1, 2, 3], { attempts: 1, group: 'g' });
  await (await mails.take()).nack();
  const start = () => cron(kv, 'a/b', '* * * * * *', () => Promise.reject(new Error('no')), { onError() {} });
  await after(1_000 - (clock.wallNow() % 1_000));
  const first = start();
  await after(1_010);
  await first.stop();
  await after(3_000);
  expect(await scrape(instrumented)).toMatchObject({
    'queue_jobs queue="mail",state="waiting"': 2,
    'queue_jobs queue="mail",state="dead"': 1,
    'queue_held_jobs queue="mail"': 2,
    'queue_failures_total queue="mail"': 1,
    'queue_oldest_job_age_seconds queue="mail"': expect.toSatisfy((age) => age === 4 || age === 5),
    'cron_overdue_seconds schedule="a/b"': 2,
    'cron_failures_total schedule="a/b"': 1,
  });
  await using second = start();
  await after(10);
  await Promise.all([second.pause(), mails.pause()]);
  await after(3_000);
  expect(await scrape(instrumented)).toMatchObject({
    'queue_oldest_job_age_seconds queue="mail"': 0,
    'cron_overdue_seconds schedule="a/b"': 0,
    'cron_missed_ticks_total schedule="a/b"': 2,
  });
});

it('a member reports the results that a retention has lost', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const instrumented = instrument(cluster.nodes.get('a'));
  const mails = queue(kv, 'mail');
  await mails.setRetention({ completed: { maxCount: 10 } });
  await mails.push(1, { id: 'a' });
  await (await mails.take()).ack({ result: 'x'.repeat(10_000) });
  await kv.setLimits({ quotaBytes: (await kv.usage()).bytes + 1_000 });
  await kv.set('a', 'x'.repeat(5_000));
  expect(await scrape(instrumented)).toMatchObject({
    'queue_evictions_total queue="mail",part="ids"': 0,
    'queue_evictions_total queue="mail",part="results"': 1,
  });
});

it('the number of series is bounded, and nothing is left out of the sums', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const instrumented = instrument(cluster.nodes.get('a'));
  const names = Array.from({ length: 80 }, (_, i) => `name-${i}`);
  const states = names.map((name, i) => ({
    type: 'set',
    key: `_coordination/cron/${name}/state`,
    value: i < 40 ? null : { missedTicks: 1 },
  }));
  await kv.txn({ then: [...names.map((name) => queue(kv, name).pushStep(1)), ...states] });
  const samples = Object.entries(await scrape(instrumented));
  const sumOf = (metric) => samples.reduce((sum, [name, value]) => sum + (name.startsWith(metric) ? value : 0), 0);
  expect([samples.length, sumOf('queue_jobs'), sumOf('cron_missed')]).toEqual([612, 80, 40]);
});
