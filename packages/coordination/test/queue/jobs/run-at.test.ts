import { expect, it } from 'vitest';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';
import { queue } from '../../../src/index.ts';

const instant = Temporal.Instant.from('2030-01-01T00:00:00Z');
const dueAt = instant.epochMilliseconds;

it.each([
  ['an Instant', instant, dueAt],
  ['a ZonedDateTime', instant.toZonedDateTimeISO('Asia/Kolkata'), dueAt],
  ['a time between two milliseconds, which is never early', instant.add({ nanoseconds: 1 }), dueAt + 1],
])('runAt takes %s', async (_, runAt, expected) => {
  const { kv } = new LoneMap();
  const jobs = queue(kv, 'q');
  await jobs.push(1, { runAt });
  await jobs.pushMany([2], { runAt });
  await jobs.pushMany([3], { each: () => ({ runAt }) });
  await kv.txn({ then: [jobs.pushStep(4, { runAt })] });
  expect((await jobs.list('delayed')).jobs.map((job) => job.dueAt)).toEqual(Array(4).fill(expected));
});

it('an Instant before 1970 is due at once', async () => {
  const jobs = queue(new LoneMap().kv, 'q');
  await jobs.push(1, { runAt: Temporal.Instant.fromEpochMilliseconds(-5) });
  expect(await jobs.counts()).toMatchObject({ waiting: 1 });
});

it.each([
  ['runAt', Temporal.PlainDateTime.from('2030-01-01T00:00'), 'Temporal.ZonedDateTime'],
  ['runAt', Temporal.PlainDate.from('2030-01-01'), 'Temporal.ZonedDateTime'],
  ['runAt', Temporal.Duration.from({ hours: 1 }), 'give delayMs'],
  ['delayMs', Temporal.Duration.from({ hours: 1 }), 'delayMs must be'],
])('%s rejects %s', async (name, value, advice) => {
  await expect(queue(new LoneMap().kv, 'q').push(1, { [name]: value })).rejects.toThrow(advice);
});
