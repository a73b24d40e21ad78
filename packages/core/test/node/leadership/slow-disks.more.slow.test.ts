import { expect, it } from 'vitest';
import { clock } from '../support/clock.js';
import { Fleet } from '../support/fleet.js';

it.each([
  { syncMs: [1_100, 1_100, 1_100], withinMs: 10_000 },
  { syncMs: [1_900, 1_900, 1_900], withinMs: 15_000 },
  { syncMs: [2, 2, 3_000], withinMs: 40_000 },
  { syncMs: [2, 2, 2, 3_000], withinMs: 40_000 },
  { syncMs: [2, 2, 5_000], withinMs: 90_000, options: { diskStallTimeoutMs: 10_000 } },
  { syncMs: [1_900, 1_900, 1_900], withinMs: 90_000, options: { preVote: false } },
])('disks that keep a leader also elect one: %j', async ({ syncMs, withinMs, options }) => {
  await using fleet = await Fleet.of(syncMs.length, options);
  fleet.syncMs = (id) => syncMs[Number(id.slice(1)) - 1]!;
  await fleet.write();
  await fleet.crash('i1');
  const began = clock.now();
  await fleet.leader();
  expect(clock.now() - began).toBeLessThan(withinMs);
});
