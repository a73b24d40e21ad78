import { expect, it } from 'vitest';
import { collectionSizes, grown } from '../../../../../tooling/vitest/collection-sizes.ts';
import { after } from '../support/clock.js';
import { Fleet, ofGuide } from '../support/fleet.js';

/** One instance leaves, and one crashes. Another starts under its id with an empty disk, and crashes too. */
async function churn(fleet: Fleet): Promise<void> {
  const [leaver, crasher] = await fleet.add(2);
  await fleet.settles();
  await fleet.stop(leaver);
  await fleet.crash(crasher);
  fleet.storages.delete(crasher);
  await fleet.launch(crasher, { autoRejoin: false, leaveOnStop: false, removeUnlistedAfterMs: undefined });
  await after(3_000);
  await fleet.crash(crasher);
  await fleet.settles();
}

it('only two tables, which have a fixed limit, grow with the number of past members', async () => {
  await using fleet = await Fleet.of(3, { ...ofGuide, removeUnlistedAfterMs: 11_000 });
  const nodes = [fleet.node('i1'), fleet.node('i2')];
  for (const node of nodes) node.observe({ appendAcknowledged() {} });
  const sizes = () =>
    nodes.map((node) => collectionSizes(node, [fleet.network, fleet.registry, node.options.stateMachine]));
  await churn(fleet);
  const before = sizes();
  for (let round = 0; round < 3; round++) await churn(fleet);
  const bounded = [expect.stringMatching(/\.peerRpc\.requests$/), expect.stringMatching(/\.knownBoots\.known$/)];
  expect(sizes().map((now, i) => grown(before[i], now, 3))).toEqual([bounded, bounded]);
});
