// @module-tag variant

import { KvClient } from '@raft/kv';
import { expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { lock } from '../../src/index.ts';

it('200 held locks are renewed together, four times in each TTL, and none later than after a quarter of it', async () => {
  await using cluster = await KvCluster.start(['a']);
  const node = cluster.connection();
  const renewals = [];
  const apply = (command, options) => {
    if (command.type === 'keepAlive') renewals.push({ at: clock.now(), id: command.lease });
    return node.apply(command, options);
  };
  const kv = new KvClient({ apply, read: node.read.bind(node), watch: node.watch.bind(node) }, { clock });
  // The moments of renewal depend on the clock's value, which earlier tests have advanced.
  await after(10_000 - (clock.now() % 10_000));
  for (let i = 0; i < 200; i++) {
    await lock(kv, `partition-${i}`);
    await after(13);
  }
  renewals.length = 0;
  await after(10_000);
  // A lease that is due up to 2 ms before the others does not wait for them.
  const bursts = renewals.filter(({ at }, i) => i === 0 || at - renewals[i - 1].at > 2.001);
  expect(bursts).toHaveLength(32);
  expect(renewals).toHaveLength(800);
  const last = new Map();
  for (const { at, id } of renewals) {
    expect(at - (last.get(id) ?? at)).toBeLessThanOrEqual(2_501);
    last.set(id, at);
  }
  expect(last.size).toBe(200);
});
