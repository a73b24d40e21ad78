import { expect, it } from 'vitest';
import { clock, after as pause } from '../../../../../tooling/vitest/virtual-clock.ts';
import { alone, drain } from '../../support/queues.ts';

it('the activity query counts completed and dead jobs per minute, and gives null for minutes before the oldest record', async () => {
  await using one = await alone();
  await pause(70_000 - (clock.wallNow() % 60_000));
  for (const [completed, dead] of [
    [150, 0],
    [0, 2],
    [3, 1],
  ]) {
    await one.jobs.pushMany(
      Array.from({ length: completed + dead }, () => 1),
      { attempts: 1 },
    );
    await drain(one.jobs, completed);
    for (let i = 0; i < dead; i++) await (await one.jobs.take()).nack();
    await pause(70_000 - (clock.wallNow() % 60_000));
  }
  const { name } = await one.jobs.status();
  const { value } = await one.kv.commands.readQueue({ read: 'activity', queue: name, now: clock.wallNow() });
  expect(value.completed.slice(-5)).toEqual([null, 150, 0, 3, 0]);
  expect(value.dead.slice(-5)).toEqual([null, null, 2, 1, 0]);
});
