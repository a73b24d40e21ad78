import { expect, it, vi } from 'vitest';
import { readPage } from '../../scripts/lib/code-blocks.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { KvCluster } from '../../vitest/kv-cluster.ts';
import { clock, until } from '../../vitest/virtual-clock.ts';

const [{ code }] = readPage(root, 'docs/guides/notifications.md').blocks;
const script = code.replace(/^import .*|: (string|AbortSignal)/gm, '');
const recipe = new Function('kv', 'cache', 'console', 'sleep', `${script}\nreturn { invalidate, listen };`);
const sleep = (ms) => new Promise((resolve) => clock.setTimer(resolve, ms));

/** Runs the recipe as printed. `seen` has each deleted id, each logged error's code, and 'clear'. */
async function startInstance(kv) {
  const seen = [];
  const cache = { clear: () => seen.push('clear'), delete: (id) => seen.push(id) };
  const { invalidate, listen } = recipe(kv, cache, { warn: (_, error) => seen.push(error.code) }, sleep);
  const stopping = new AbortController();
  const listening = listen(stopping.signal);
  await until(() => seen.length > 0);
  const stop = () => {
    stopping.abort();
    return listening;
  };
  return { seen, invalidate, [Symbol.asyncDispose]: stop };
}

it('the survivors of a killed leader get each notification once, in the same order', async () => {
  await using cluster = await KvCluster.start();
  await using first = await startInstance(cluster.kv(cluster.followers[0]));
  await using second = await startInstance(cluster.kv(cluster.followers[1]));
  await using leader = await startInstance(cluster.kv(cluster.leader));
  const ids = Array.from({ length: 60 }, (_, n) => `row-${n % 7}`);
  const calls = [];
  for (const [n, id] of ids.entries()) {
    calls.push([first, second][n % 2].invalidate(id));
    if (n === 20) {
      await leader.invalidate('last of the leader');
      calls.push(first.invalidate('in flight'));
      await cluster.crash(cluster.leader);
    }
    await sleep(20);
  }
  await Promise.all(calls);
  await sleep(500);
  expect(first.seen.toSorted()).toEqual(['clear', 'in flight', 'last of the leader', ...ids].sort());
  expect(second.seen).toEqual(first.seen);
});

it('after a gap, the recipe clears the cache and listens again', async () => {
  await using cluster = await KvCluster.start(['a']);
  const lostRevision = await cluster.kv().revision();
  await cluster.restore(await cluster.backup());
  const kv = cluster.kv();
  await kv.revision();
  vi.spyOn(kv, 'revision').mockResolvedValueOnce(lostRevision);
  await using instance = await startInstance(kv);
  await sleep(2_000);
  await instance.invalidate('row');
  // The key expires, which notifies nobody.
  await sleep(62_000);
  expect(await kv.count('invalidated/')).toBe(0);
  expect(instance.seen).toEqual(['clear', 'RAFT_COMPACTED', 'clear', 'row']);
});
