import { expect, it } from 'vitest';
import { memoryDiscovery } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { Fleet } from '../support/fleet.js';

const record = { name: 'the record', read: async () => 'a-uuid', write: async () => {} };

it.each([
  ['names the bootstrap record', { bootstrapRecord: record }, { bootstrapExpect: 3 }, 'the record records one'],
  ['says that the cluster is silent', {}, { autoJoin: true }, /found no other node|no longer responds/],
])('an empty node whose cluster has gone drops its answer, and %s', async (_, parts, options, expected) => {
  // This leader never takes a member back without its data.
  await using fleet = await Fleet.of(3, { autoRejoin: false });
  await fleet.crash('i3');
  fleet.storages.delete('i3');
  const discovery = { ...memoryDiscovery({ registry: fleet.registry }), ...parts };
  const node = await fleet.launch('i3', { discovery, autoRejoin: true, ...options });
  const answer = /has asked the leader .* autoRejoin is off/;
  await fleet.until(() => answer.test(node.why()));
  for (let i = 0; i < 30; i++) {
    await after(1_000);
    expect(node.why()).toMatch(answer);
  }
  await fleet.crash('i1', 'i2');
  await after(20_000);
  expect(node.why()).toMatch(expected);
});
