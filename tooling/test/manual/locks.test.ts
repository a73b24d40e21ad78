import { lock, tryLock } from '@raft/coordination';
import { expect, it } from 'vitest';
import { readPage } from '../../scripts/lib/code-blocks.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { KvCluster } from '../../vitest/kv-cluster.ts';
import { clock, until } from '../../vitest/virtual-clock.ts';

function asPrinted(text) {
  const { code } = readPage(root, 'docs/guides/locks.md').blocks.find(({ code }) => code.includes(text));
  return new Function('kv', 'console', `return (async () => {\n${code}\n})();`);
}

it("the manual's lines see whether a lock is held, and release only its holder", async () => {
  await using cluster = await KvCluster.start();
  const [a, b, c] = cluster.ids.map((id) => cluster.kv(id));
  const printed = [];
  const release = () => asPrinted('[holder]')(c, { log: (line) => printed.push(line) });
  await release();
  const first = await lock(a, 'migration');
  const waiting = lock(b, 'migration');
  await expect.poll(() => c.count('_coordination/lock/migration/')).toBe(2);
  await release();
  const second = await waiting;
  await until(() => first.signal.aborted);
  expect(second.isHeld()).toBe(true);
  expect(printed).toEqual(['the lock is free']);
});

it("the manual's lines show how long a lock has left", async () => {
  await using cluster = await KvCluster.start(['a']);
  const printed = [];
  const show = () => asPrinted('remainingMs')(cluster.kv(), { log: (ms) => printed.push(ms) });
  await show();
  await lock(cluster.kv(), 'migration');
  await new Promise((resolve) => clock.setTimer(resolve, 2_000));
  await show();
  expect(printed).toEqual([undefined, expect.closeTo(8_000, -3)]);
});

it("a lock's keys have its name with / and % escaped", async () => {
  await using cluster = await KvCluster.start(['a']);
  await lock(cluster.kv(), 'a/b%c d');
  expect(await cluster.kv().count('_coordination/lock/a%2Fb%25c d/')).toBe(1);
});

it('in an outage, tryLock rejects after 30 s or when its signal aborts', async () => {
  await using cluster = await KvCluster.start();
  const [survivor, ...others] = cluster.ids;
  const kv = cluster.kv(survivor);
  for (const id of others) await cluster.crash(id);
  await until(() => cluster.nodes.get(survivor).leader === null);
  const started = clock.now();
  await expect(tryLock(kv, 'a')).rejects.toMatchObject({ code: 'RAFT_ELECTION_TIMEOUT' });
  expect(Math.round((clock.now() - started) / 1_000)).toBe(30);
  const giveUp = new AbortController();
  clock.setTimer(() => giveUp.abort(new Error('given up')), 1_000);
  await expect(tryLock(kv, 'a', { signal: giveUp.signal })).rejects.toThrow('given up');
});
