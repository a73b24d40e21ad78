import { expect, it } from 'vitest';
import { HostedMachine } from '../../src/machines/hosted-machine.ts';
import { inVirtualTime, sleep } from '../pairs/world.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';
import { charging, differs, findings } from './differing-members-setup.ts';

it('the cluster is healthy again once the member that differed is removed', () =>
  inVirtualTime(async () => {
    await using cluster = new DeployedCluster(2);
    await Promise.all(cluster.all.map((i) => cluster.join(i, charging(i + 1))));
    await cluster.nodes[0].transferLeadership('a');
    await sleep(1_500);
    await cluster.at(0).apply('pay');
    await sleep(4_000);
    expect(findings(cluster)).toEqual([differs, differs]);
    await cluster.nodes[0].removeNode('b');
    await sleep(4_000);
    expect(findings(cluster)[0]).toBeUndefined();
  }));

it('a state machine that installs a snapshot has the digest of that snapshot', async () => {
  const [ahead, behind] = [0, 1].map(() => new HostedMachine('seats', charging(1).create(), () => {}));
  const before = behind.digest();
  await ahead.machine.apply({ command: { type: 'pay' }, index: 1, term: 1, clusterTime: 0, version: 1 });
  await behind.restore(await ahead.machine.snapshot({ version: 1 }), { version: 1 });
  expect(behind.digest()).toBe(ahead.digest());
  expect(behind.digest()).not.toBe(before);
});
