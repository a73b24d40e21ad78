import { expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { set } from '../../../../tooling/vitest/lone-map.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';

/** Transactions and plain writes in turn, a moment apart. Returns their indexes. */
async function pipeline(kv) {
  const calls = [];
  for (let i = 0; i < 30; i++) {
    calls.push(i % 2 === 0 ? kv.txn({ then: [set('k', i)] }) : kv.set('k', i));
    await new Promise((resolve) => setImmediate(resolve));
  }
  return (await Promise.all(calls)).map(({ index }) => index);
}

it("a member's client keeps the order of its writes while its session opens, and when it has expired", async () => {
  await using cluster = await KvCluster.start(undefined, { sessionTtlMs: 1_000 });
  const kv = cluster.kv(cluster.followers[0]);
  for (const _ of ['opens', 'has expired']) {
    const indexes = await pipeline(kv);
    expect(indexes).toEqual(indexes.toSorted((a, b) => a - b));
    await after(2_000);
  }
});

it('a time to live runs out on an idle cluster that is restarted often', async () => {
  await using cluster = await KvCluster.start(['a']);
  await cluster.kv().set('k', 1, { ttlMs: 6_000 });
  for (let i = 0; i < 5; i++) {
    await after(3_000);
    await cluster.crash('a');
    await cluster.start('a');
  }
  expect(await cluster.kv().get('k')).toBeNull();
});

it('an idle cluster with a lease writes about one entry a minute', async () => {
  await using cluster = await KvCluster.start(['a'], {
    heartbeatIntervalMs: 1_000,
    electionTimeoutMinMs: 2_000,
    electionTimeoutMaxMs: 3_000,
  });
  await cluster.kv().set('k', 1, { ttlMs: 1e9 });
  await after(200_000);
  const revision = await cluster.kv().revision();
  await after(300_000);
  expect((await cluster.kv().revision()) - revision).toBeLessThanOrEqual(5);
});
