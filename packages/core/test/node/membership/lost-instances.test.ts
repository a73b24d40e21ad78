// @module-tag variant

import { expect, it } from 'vitest';
import { memoryDiscovery } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { Fleet, leaving, ofGuide } from '../support/fleet.js';

/** The instance crashes, and the registry goes on listing it, as Kubernetes does with the pod of a lost machine. */
async function lose(fleet: Fleet, id: string): Promise<void> {
  await fleet.crash(id);
  const discovery = memoryDiscovery({ registry: fleet.registry });
  await discovery.start();
  await discovery.register({ id, address: 'memory', port: Number(id.slice(1)) });
}

it.each([
  [ofGuide, true],
  [leaving, false],
])('with %j, a fleet survives a second loss although the first instance stays listed: %s', async (options, writes) => {
  await using fleet = await Fleet.of(3, options);
  await lose(fleet, 'i3');
  await fleet.add();
  await after(30_000);
  expect(fleet.configuration.voters.includes('i3')).toBe(!writes);
  await lose(fleet, 'i2');
  const write = fleet.node('i1').apply({ add: 1 });
  await (writes ? expect(write).resolves.toBeDefined() : expect(write).rejects.toThrow());
});
