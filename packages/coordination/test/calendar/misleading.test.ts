import { expect, it } from 'vitest';
import { LoneMap } from '../../../../tooling/vitest/lone-map.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';
import { checkedSchedule } from '../../src/calendar/schedule.ts';
import { cron, cronSchedule, queue } from '../../src/index.ts';
import { scheduleRuleOf } from '../../src/internal.ts';
import { alone, keyOf } from '../support/calendar.ts';

const refusal = (text) => expect.objectContaining({ code: 'RAFT_VALIDATION', message: expect.stringContaining(text) });

it.each(
  [
    ...['*/90 * * * *', '*/120 * * * * *', '5,0/61 * * * *', 'H/90 * * * *'].map((one) => [one, 'at most 60']),
    ['0 */48 * * *', 'at most 24'],
    ['0 0 */45 * *', 'at most 31'],
    ['0 0 1 */18 *', 'at most 12'],
    ['0 0 * * */14', 'at most 7'],
    ...['0 12 * * ? *', '0 12 ? * 2 *', '? 12 * * *'].map((one) => [one, 'AWS']),
    ...['0 9 */1 * MON', '0 9 1 * */1', '0 9 */2 * MON', '0 9 1-31 * MON', '0 9 1/1 * MON#2', '0 9 L * MON-SUN'].map(
      (one) => [one, 'Write * in one'],
    ),
    ...['BST', 'est', 'IST'].map((zone) => ['@daily', 'several time zones', zone]),
  ].map(([expression, text, timeZone = 'UTC']) => ({ expression, text, timeZone })),
)('a new schedule is refused with $expression in $timeZone', async ({ expression, text, timeZone }) => {
  const { kv } = new LoneMap();
  expect(() => cron(kv, 'job', expression, () => {}, { timeZone })).toThrow(refusal(text));
  expect(() => scheduleRuleOf('job', expression, timeZone, 0)).toThrow(refusal(text));
  await expect(queue(kv, 'q').schedule('job', expression, 1, { timeZone })).rejects.toThrow(refusal(text));
});

it.each([
  ...['*/60 * * * *', '*/45 */24 * * *', '0 0 12 ? * MON', '0 12 1/1 * ?', '0 9 1,15 * MON', '0 0 */2 * *'],
  ...['*/1 */1 */1 */1 */1', '0 */3 * * *', '30 1-23/3 * * *', ' @daily'],
])('%s is accepted', (expression) => {
  for (const zone of ['GMT', 'CET', 'Japan'])
    expect(checkedSchedule(expression, zone, 'job', 0).after(0)).toBeGreaterThan(0);
});

it('a stored schedule keeps its ticks although a new one would be refused', async () => {
  await using cluster = await alone();
  const kv = cluster.kv();
  await using job = cron(kv, 'job', '@hourly', () => {});
  await after(100);
  await job.stop();
  const { nextTicks } = await job.status();
  await kv.update(keyOf('state'), (state) => ({ ...state, expression: '*/90 * * * *' }));
  expect(await cronSchedule(kv, 'job').status()).toMatchObject({ expression: '*/90 * * * *', nextTicks });
});

it.each(['once', 'all'])('graceMs is refused beside missed: %s, where it would have no effect', (missed) => {
  expect(() => cron(new LoneMap().kv, 'job', '@daily', () => {}, { missed, graceMs: 5 })).toThrow(refusal('graceMs'));
});

it('an instance runs only one cron job of a name and namespace at a time', async () => {
  await using cluster = await alone();
  const start = (kv) => cron(kv, 'job', '@daily', () => {});
  const first = start(cluster.kv());
  start(cluster.kv().namespace('a/'));
  for (const kv of [cluster.kv(), cluster.kv().namespace('a/')]) expect(() => start(kv)).toThrow(refusal("'job'"));
  await first.stop();
  start(cluster.kv());
  await first.stop();
  expect(() => start(cluster.kv())).toThrow(refusal("'job'"));
});
