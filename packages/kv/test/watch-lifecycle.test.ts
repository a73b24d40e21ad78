import { expect, it, vi } from 'vitest';
import { KvCluster, take } from '../../../tooling/vitest/kv-cluster.ts';
import { set } from './lone-map.ts';

const bytes = Buffer.of(1);

it('a watch that is aborted gives no further event of its batch, and one that has returned frees its node', async () => {
  await using cluster = await KvCluster.start(['a']);
  const [kv, stop] = [cluster.kv(), new AbortController()];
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

it('the current entries of a watch are those of one revision, and each later change follows once', async () => {
  await using cluster = await KvCluster.start(['a']);
  const [kv, node] = [cluster.kv(), cluster.nodes.get('a')];
  for (const prefix of ['a/', 'b/']) await kv.txn({ then: Array(600).fill({ type: 'append', prefix, value: 1 }) });
  const read = node.read.bind(node);
  vi.spyOn(node, 'read').mockImplementationOnce((...args) => read(...args).finally(() => kv.set('z', 1)));
  const [initial, next] = await take(kv.watchBatches({ prefix: '', initial: true }), 2);
  expect(initial.events).toHaveLength(1_200);
  expect(next.events).toMatchObject([{ key: 'z' }]);
});
