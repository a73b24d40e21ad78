import { expect, it } from 'vitest';
import { after, clock } from '../support/clock.js';
import { Fleet } from '../support/fleet.js';

it('a minority without pre-vote does not back off, which would prolong the outage', async () => {
  await using fleet = await Fleet.of(4, { preVote: false });
  await fleet.crash('i1', 'i2');
  await after(40_000);
  expect(fleet.node('i3').term).toBeGreaterThan(20);
});

it.each([
  { syncMs: [1_100, 1_100, 1_100], withinMs: 10_000 },
  { syncMs: [1_900, 1_900, 1_900], withinMs: 15_000 },
  { syncMs: [2, 2, 3_000], withinMs: 40_000 },
  { syncMs: [2, 2, 2, 3_000], withinMs: 40_000 },
  { syncMs: [2, 2, 5_000], withinMs: 90_000, options: { diskStallTimeoutMs: 10_000 } },
  { syncMs: [1_900, 1_900, 1_900], withinMs: 90_000, options: { preVote: false } },
])('disks that keep a leader also elect one: %j', { tags: ['variant'] }, async ({ syncMs, withinMs, options }) => {
  await using fleet = await Fleet.of(syncMs.length, options);
  fleet.syncMs = (id) => syncMs[Number(id.slice(1)) - 1]!;
  await fleet.write();
  await fleet.crash('i1');
  const began = clock.now();
  await fleet.leader();
  expect(clock.now() - began).toBeLessThan(withinMs);
});
