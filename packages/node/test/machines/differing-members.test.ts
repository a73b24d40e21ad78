import { KvClient } from '@raft/kv';
import { defineStateMachine } from '@raft/state-machine';
import { expect, it } from 'vitest';
import { machineNode } from '../../src/machines/client.ts';
import { HostedMachine } from '../../src/machines/hosted-machine.ts';
import { MapWithMachines } from '../../src/machines/map-with-machines.ts';
import { inVirtualTime, sleep } from '../pairs/world.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';

const charging = (fee) =>
  defineStateMachine({
    initial: { fees: 0 },
    commands: {
      pay: (state) => void Object.assign(state, { fees: state.fees + fee }),
      reset: (state) => void Object.assign(state, { fees: 0 }),
    },
  });

const findings = ({ nodes }) =>
  nodes.map((node) => node.health().checks.find(({ name }) => name === 'state-hashes')?.message);
const differs = expect.stringMatching(/differ in the state machine 'seats', so/);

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

it.each([
  ['machines', 3],
  ['machines', 2],
  ['stateMachine', 3],
])(
  'with %s, %i members whose states have diverged report degraded health, also after restarts, until their states match again',
  { tags: ['variant'] },
  (form, size) =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(size, form);
      await Promise.all(cluster.all.map((i) => cluster.join(i, charging(i + 1))));
      await sleep(1_500);
      await cluster.at(0).apply('pay');
      for (const i of cluster.all) {
        await sleep(4_000);
        expect(findings(cluster)).toEqual(cluster.all.map(() => differs));
        expect(cluster.nodes[i].health().status).toBe('degraded');
        await cluster.stop(i);
        await cluster.join(i, charging(1));
      }
      await cluster.at(0).apply('reset');
      await sleep(4_000);
      expect(findings(cluster)).toEqual(cluster.all.map(() => undefined));
    }),
);

it(
  'a state machine that diverges between members is reported even if a second one has no digest, and map writes still succeed',
  { tags: ['variant'] },
  () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(3);
      const join = (i) => {
        const [definition, opaque] = [i + 1, 0].map(charging);
        const parts = { seats: definition.create(), opaque: opaque.create() };
        parts.opaque.stateMachine.digest = undefined;
        return cluster.join(i, definition, { stateMachine: new MapWithMachines(parts) });
      };
      await Promise.all(cluster.all.map(join));
      await sleep(1_500);
      const made = charging(0);
      await made.client(machineNode(cluster.nodes[0], 'opaque', { made })).apply('pay');
      await cluster.at(0).apply('pay');
      const kv = new KvClient(cluster.nodes[1]);
      // The cluster is never quiet.
      for (let i = 0; i < 160; i++) await Promise.all([kv.set('k', i), sleep(100)]);
      expect(findings(cluster)).toEqual([differs, differs, differs]);
    }),
);
