import { expect, it } from 'vitest';
import { KvCluster, take } from '../../../../tooling/vitest/kv-cluster.ts';
import { all } from '../../../../tooling/vitest/lone-map.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';

const reads = {
  get: (kv, options) => kv.get('k', options),
  range: (kv, options) => kv.range({}, options),
  count: (kv, options) => kv.count('', options),
  scan: (kv, options) => all(kv.scan({}, options)),
  revision: (kv, options) => kv.revision(options),
  leases: (kv, options) => all(kv.leases(options)),
  history: (kv, options) => kv.history(options),
  usage: (kv, options) => kv.usage(options),
};

it.each(Object.entries(reads))(
  '%s is stale on a member that is cut off only if the caller allows it',
  async (_, read) => {
    await using cluster = await KvCluster.start();
    const current = cluster.leader;
    const behind = cluster.followers[0];
    const stale = await read(cluster.kv(behind));
    cluster.network.isolate(behind);
    const { index } = await cluster.kv(current).set('k', 1, { ttlMs: 60_000 });
    const calls = [undefined, {}, { consistency: 'local', minIndex: index }].map((one) =>
      read(cluster.kv(behind), one),
    );
    expect(await read(cluster.kv(behind), { consistency: 'local' })).toEqual(stale);
    await after(100);
    cluster.network.heal();
    const fresh = await read(cluster.kv(current));
    expect(fresh).not.toEqual(stale);
    expect(await Promise.all(calls)).toEqual([fresh, fresh, fresh]);
  },
);

it('on a lagging member, a read at a newer revision and a watch with initial: true wait until that node has caught up', async () => {
  await using cluster = await KvCluster.start();
  const [behind] = cluster.followers;
  cluster.network.isolate(behind);
  const { index: revision } = await cluster.kv(cluster.leader).set('k', 'new');
  const kv = cluster.kv(behind);
  const levels = [{ consistency: 'local' }, { consistency: 'bounded', maxStalenessMs: 60_000, minIndex: 1 }];
  const entries = levels.map((level) => kv.get('k', { ...level, revision }));
  entries.push(take(kv.watch({ key: 'k', initial: true }), 1).then(([event]) => event));
  const initial = take(kv.watchBatches({ key: 'k', initial: true }), 1);
  await after(100);
  cluster.network.heal();
  expect(await Promise.all(entries)).toMatchObject(Array(3).fill({ value: 'new' }));
  expect(await initial).toMatchObject([{ events: [{ type: 'put', value: 'new' }] }]);
  const later = { consistency: 'local', revision, minIndex: revision + 99, timeoutMs: 10 };
  await expect(kv.get('k', later)).rejects.toMatchObject({ code: 'RAFT_TIMEOUT' });
  await expect(kv.get('k', { revision: revision + 99 })).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
});
