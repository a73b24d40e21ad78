import { describe, expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { ZonedFleet } from '../support/zoned-fleet.js';

const findIn = ({ checks }) => checks.find(({ name }) => name === 'zones');
const checkOf = async (fleet: ZonedFleet, id = 'i1') => findIn(await fleet.node(id).healthCheck());

describe('the health check zones', () => {
  it.each([
    ['aab', 'losing zone a would lose the quorum: it has 2 of the 3 voters (i1, i2)'],
    ['abcb', 'losing zone b would lose the quorum: it has 2 of the 4 voters (i2, i4)'],
    ['a', 'losing zone a would lose the quorum: it has the only voter (i1)'],
    [
      'ba',
      'losing zone a would lose the quorum: it has 1 of the 2 voters (i2); losing zone b would lose the quorum: it has 1 of the 2 voters (i1)',
    ],
  ])('is degraded for the fixed voters %s, once they have run for a minute', async (zones, message) => {
    await using fleet = await ZonedFleet.in(zones, {});
    await after(30_000);
    expect(await checkOf(fleet)).toMatchObject({ level: 'healthy', message });
    await after(45_000);
    expect(fleet.node('i1').health().status).toBe('degraded');
    expect(await checkOf(fleet)).toMatchObject({ level: 'degraded', message, nextStep: expect.any(String) });
  });

  it.each([
    [[], 'no zone has half of the voters or more'],
    [['i2', 'i3'], 'no zone has half of the voters or more, but the zone of i2, i3 is unknown'],
    [['i1', 'i2', 'i3'], undefined],
  ])('with three zones, of which %j are not told', async (untold, message) => {
    await using fleet = await ZonedFleet.in('abc', {}, (id) => (untold.includes(id) ? { zone: undefined } : {}));
    await after(65_000);
    expect([(await checkOf(fleet))?.message, fleet.node('i1').health().status]).toEqual([message, 'healthy']);
  });

  it('stays degraded while a voter keeps restarting, also on a new leader', async () => {
    await using fleet = await ZonedFleet.in('aab', {});
    await after(65_000);
    for (const leader of ['i1', 'i3']) {
      await fleet.node(leader).transferLeadership(leader);
      await fleet.restart('i2');
      await after(5_000);
      expect((await checkOf(fleet, leader)).level).toBe('degraded');
    }
  });

  it('gives a later deploy its minute again, after the zones were even', async () => {
    await using fleet = await ZonedFleet.in('aab', {});
    await after(65_000);
    await fleet.restart('i2', { zone: 'c' });
    await after(5_000);
    await fleet.restart('i2', { zone: 'a' });
    await after(5_000);
    expect(await checkOf(fleet)).toMatchObject({ level: 'healthy', message: expect.stringContaining('losing zone a') });
  });

  it("leaves a program's own check of that name at its interval", async () => {
    await using fleet = await ZonedFleet.in('abc', {}, () => ({ zone: undefined, healthCheckIntervalMs: 600_000 }));
    let calls = 0;
    fleet.node('i1').addHealthCheck('zones', () => ({ level: 'healthy', message: `call ${++calls}` }));
    await checkOf(fleet);
    await fleet.node('i1').transferLeadership('i3');
    await after(2_000);
    expect(calls).toBe(1);
  });

  it('moves with the leadership, before the next round of checks', async () => {
    await using fleet = await ZonedFleet.in('aab', {}, () => ({ healthCheckIntervalMs: 600_000 }));
    await after(65_000);
    expect(findIn((await fleet.node('i2').memberReport('i1')).health).level).toBe('degraded');
    await checkOf(fleet);
    await fleet.node('i1').transferLeadership('i3');
    await after(1_000);
    const levels = ['i1', 'i2', 'i3'].map((id) => findIn(fleet.node(id).health())?.level);
    expect(levels).toEqual([undefined, undefined, 'degraded']);
  });
});
