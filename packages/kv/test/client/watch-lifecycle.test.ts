import { expect, it, vi } from 'vitest';
import { KvCluster, take } from '../../../../tooling/vitest/kv-cluster.ts';
import { set } from '../../../../tooling/vitest/lone-map.ts';

const bytes = Buffer.of(1);

it('an aborted watch yields no more buffered events, and a watch closed during its initial read never subscribes on the node', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const stop = new AbortController();
  await kv.txn({ then: [set('a'), set('b', bytes)] });
  const aborted = kv.watch({ prefix: '', initial: true, signal: stop.signal });
  await aborted.next();
  stop.abort('enough');
  await expect(aborted.next()).rejects.toBe('enough');
  const opened = vi.spyOn(cluster.nodes.get('a'), 'watch');
  const returned = kv.watchBatches({ prefix: '', initial: true });
  const first = returned.next();
  await returned.return();
  expect((await first).value.events[1].value).toEqual(bytes);
  expect(opened.mock.calls).toHaveLength(0);
});

it('a watch with initial: true lists the entries of a single revision, and delivers a write made during the listing afterwards', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const node = cluster.nodes.get('a');
  for (const prefix of ['a/', 'b/']) await kv.txn({ then: Array(600).fill({ type: 'append', prefix, value: 1 }) });
  const read = node.read.bind(node);
  vi.spyOn(node, 'read').mockImplementationOnce((...args) => read(...args).finally(() => kv.set('z', 1)));
  const [initial, next] = await take(kv.watchBatches({ prefix: '', initial: true }), 2);
  expect(initial.events).toHaveLength(1_200);
  expect(next.events).toMatchObject([{ key: 'z' }]);
});
