import { describe, expect, it } from 'vitest';
import { after, clock } from '../support/clock.js';
import { MiB, withSpace } from '../support/disk-space.js';
import { ZonedFleet } from '../support/zoned-fleet.js';

const flagged = { yieldLeadership: true };

/** The voters have run for a minute, and i1 leads. Then those in `ids` get the flag. */
async function withFlagOn(ids: readonly string[], zones = ['far', 'a', 'b'], optionsOf = (_id: string) => ({})) {
  const fleet = await ZonedFleet.in(zones, {}, optionsOf);
  await after(61_000);
  for (const id of ids) await fleet.node(id).updateConfig(flagged);
  await after(50);
  return fleet;
}

const throwAsLeader = (node) =>
  node.onLeadership(async () => {
    await after(100);
    throw new Error('no access');
  });

describe('a leader with yieldLeadership', () => {
  it('transfers to a voter without it after 5 s, and waits twice as long the next time', async () => {
    await using fleet = await withFlagOn(['i1', 'i2']);
    for (const waitMs of [5_000, 10_000]) {
      await fleet.node('i1').transferLeadership('i1');
      await after(waitMs - 200);
      expect(fleet.leaderId).toBe('i1');
      await after(1_000);
      expect(fleet.leaderId).toBe('i3');
    }
  });

  it('is elected like any other voter, and leads until the preferred voter has run for a minute', async () => {
    await using fleet = await ZonedFleet.in('abc', {}, (id) => (id === 'i1' ? {} : flagged));
    await fleet.crash('i1');
    expect(await fleet.canWrite()).toBe(true);
    await fleet.restart('i1');
    await after(55_000);
    expect(fleet.elected).toHaveLength(1);
    await after(12_000);
    expect(fleet.elected.slice(1)).toEqual(['i1']);
  });

  it('needs twice the uptime from a voter that has crashed since a transfer', async () => {
    await using fleet = await withFlagOn(['i1', 'i3']);
    await fleet.until(() => fleet.leaderId === 'i2');
    await fleet.restart('i2');
    await fleet.node('i1').transferLeadership('i1');
    await after(110_000);
    expect(fleet.leaderId).toBe('i1');
    await after(20_000);
    expect(fleet.leaderId).toBe('i2');
  });

  it('transfers while a third voter is down', async () => {
    await using fleet = await withFlagOn([]);
    await fleet.crash('i2');
    await after(15_000);
    await fleet.node('i1').updateConfig(flagged);
    await after(6_000);
    expect(fleet.leaderId).toBe('i3');
  });

  it('transfers in a cluster without syncWrites', async () => {
    await using fleet = await withFlagOn(['i1'], undefined, () => ({ syncWrites: false }));
    await after(6_000);
    expect(fleet.leaderId).not.toBe('i1');
  });

  it('stays the leader once the flag is turned off', async () => {
    await using fleet = await withFlagOn(['i1']);
    await after(4_000);
    await fleet.node('i1').updateConfig({ yieldLeadership: false });
    await after(20_000);
    expect(fleet.elected).toEqual([]);
  });

  const faults = {
    'has the flag too': (fleet) => fleet.node('i2').updateConfig(flagged),
    'is a learner': (fleet) => fleet.node('i1').demoteNode('i2'),
    'has a slow disk': async (fleet) => {
      fleet.syncMs = (id) => (id === 'i2' ? 300 : 2);
      await after(40_000);
    },
    'has a disk that hangs, which no health check has seen': async (fleet) => {
      await fleet.node('i2').updateConfig({ healthCheckIntervalMs: 0 });
      fleet.syncMs = (id) => (id === 'i2' ? Infinity : 2);
    },
    'hangs in apply': async (fleet) => {
      fleet.machine('i2').apply = () => after(25_000).then(() => 0);
      await fleet.write();
      await after(1_000);
    },
    'fails a check of its program': async (fleet) => {
      fleet.node('i2').addHealthCheck('database', () => ({ level: 'unhealthy', message: 'it is unreachable' }));
      await fleet.node('i2').healthCheck();
    },
    'cannot reach the third voter': async (fleet) => {
      fleet.network.cut('i2', 'i3');
      await after(11_000);
    },
    'gets no messages from the third voter': async (fleet) => {
      fleet.rewrite = (from, message, to) => (from === 'i3' && to === 'i2' ? null : message);
      await after(15_000);
    },
    'was silent for just over an election timeout a moment ago': async (fleet) => {
      fleet.rewrite = (from, message) => (from === 'i2' ? null : message);
      await after(1_400);
      fleet.rewrite = (_from, message) => message;
    },
    'is stopping': async (fleet) => {
      // The stop waits for this call, which is lost on its way to the leader.
      fleet.rewrite = (from, message) => (from === 'i2' && message.type === 'proposeRequest' ? null : message);
      void fleet
        .node('i2')
        .apply({ add: 1 }, { timeoutMs: 40_000 })
        .catch(() => {});
      void fleet.node('i2').stop({ timeoutMs: 40_000 });
      await after(5_000);
      expect(fleet.node('i2').state).toBe('stopping');
    },
  };

  it.each(Object.keys(faults))('attempts no transfer to a voter that %s', async (name) => {
    await using fleet = await withFlagOn(['i3']);
    await faults[name](fleet);
    await fleet.node('i1').updateConfig(flagged);
    await after(20_000);
    expect(fleet.lines.filter(({ message }) => message.includes('has yieldLeadership'))).toEqual([]);
    expect([fleet.leaderId, fleet.elected]).toEqual(['i1', []]);
  });

  it('gives a voter whose leader task throws fewer and fewer chances', async () => {
    await using fleet = await withFlagOn(['i1', 'i3']);
    throwAsLeader(fleet.node('i2'));
    await after(180_000);
    // Each of the two has waited 5, 10, 20 and 40 s at most.
    expect(fleet.elected.filter((id) => id === 'i2').length).toBeLessThanOrEqual(8);
    expect(fleet.elected).toContain('i2');
  });

  it('ends its leader tasks before the transfer, and can be stopped meanwhile', async () => {
    await using fleet = await withFlagOn(['i1', 'i2']);
    const events: string[] = [];
    fleet.node('i3').onLeadership(async () => void events.push('i3 begins'));
    fleet.node('i1').onLeadership(async ({ signal }) => {
      await new Promise((resolve) => signal.addEventListener('abort', resolve));
      events.push('i1 aborts');
      await after(2_000);
      events.push('i1 ends');
    });
    await fleet.until(() => events.length > 0);
    await fleet.stop('i1');
    await after(2_000);
    expect([events, fleet.elected]).toEqual([['i1 aborts', 'i1 ends', 'i3 begins'], ['i3']]);
  });

  it('lets a write beside the new leader take a tenth of the time', async () => {
    await using fleet = await withFlagOn(['i1']);
    const writeMs = async () => {
      const began = clock.now();
      await fleet.node('i3').apply({ add: 1 });
      return clock.now() - began;
    };
    expect(await writeMs()).toBeGreaterThan(80);
    await after(6_000);
    expect(await writeMs()).toBeLessThan(10);
  });
});

describe('a transfer without a target', () => {
  const ways = {
    transferLeadership: (fleet) => fleet.node('i1').transferLeadership(),
    'a stop': (fleet) => fleet.stop('i1'),
    'a leader task that throws': (fleet) => throwAsLeader(fleet.node('i1')),
  };

  it.each(Object.keys(ways))('avoids a voter with the flag: %s', async (way) => {
    await using fleet = await withFlagOn(['i2'], [...'abc']);
    await ways[way](fleet);
    await after(2_000);
    expect(fleet.elected).toEqual(['i3']);
  });

  it('takes a voter with the flag if the other has just crashed', async () => {
    await using fleet = await withFlagOn(['i2'], [...'abc']);
    await fleet.crash('i3');
    await fleet.write();
    expect(await fleet.node('i1').transferLeadership()).toMatchObject({ leader: 'i2' });
  });

  it.each(Object.keys(ways))('takes a voter with the flag if the disk of the other hangs: %s', async (way) => {
    await using fleet = await withFlagOn(['i2'], [...'abc']);
    fleet.syncMs = (id) => (id === 'i3' ? Infinity : 2);
    await fleet.write();
    await after(500);
    await ways[way](fleet);
    await after(500);
    expect(fleet.elected).toEqual(['i2']);
  });

  it('takes a voter with the flag if the disk of the other is full', async () => {
    const space = { freeBytes: 1_000 * MiB };
    await using fleet = await withFlagOn(['i3'], [...'abc'], (id) =>
      id === 'i2' ? { storage: withSpace(space) } : {},
    );
    space.freeBytes = MiB;
    await after(2_000);
    expect(await fleet.node('i1').transferLeadership()).toMatchObject({ leader: 'i3' });
  });

  it('takes a voter with the flag if a leader task keeps throwing on the others', async () => {
    await using fleet = await withFlagOn(['i3'], [...'abc']);
    for (const id of ['i1', 'i2']) throwAsLeader(fleet.node(id));
    await fleet.until(() => fleet.leaderId === 'i3');
  });
});
