import { expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { Fleet } from '../support/fleet.js';

it('a minority without pre-vote does not back off, which would prolong the outage', async () => {
  await using fleet = await Fleet.of(4, { preVote: false });
  await fleet.crash('i1', 'i2');
  await after(40_000);
  expect(fleet.node('i3').term).toBeGreaterThan(20);
});
