import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/folders.ts';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { counter, elect, listQueues, lock, queue, rateLimit, readWriteLock, semaphore } from '../../src/index.ts';

it("a node and a recipe work although the application's package.json names an outdated package", async () => {
  const folder = newFolder();
  const dependencies = { '@raft/core': '0.5.0', '@raft/config': '0.4.0' };
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ dependencies }));
  for (const [name, version] of Object.entries(dependencies)) {
    const manifest = { name, version, peerDependencies: { '@raft/core': `~${version}` } };
    mkdirSync(join(folder, 'node_modules', name), { recursive: true });
    writeFileSync(join(folder, 'node_modules', name, 'package.json'), JSON.stringify(manifest));
  }
  vi.spyOn(process, 'argv', 'get').mockReturnValue([process.execPath, folder]);
  await using cluster = await KvCluster.start(['a']);
  expect(await counter(cluster.kv(), 'x').add()).toBe(1);
});

async function transactInJob(kv) {
  await queue(kv, 'x').push(1);
  await (await queue(kv, 'x').take()).transact(() => {});
}

async function pushTogether(kv) {
  const jobs = queue(kv, 'x');
  for (let round = 0; round < 3; round++) await Promise.all([jobs.push(1), jobs.push(2)]);
}

it.each([
  ['lock', 'leasedTxn', (kv) => lock(kv, 'x')],
  ['semaphore', 'leasedTxn', (kv) => semaphore(kv, 'x', { permits: 2 })],
  ['elect', 'leasedTxn', (kv) => elect(kv, 'x')],
  ['readWriteLock', 'leasedTxn', (kv) => readWriteLock(kv, 'x').read()],
  ['rateLimit', 'countRate', (kv) => rateLimit(kv, 'x', { limit: 1, windowMs: 1_000 })],
  ['listQueues', 'readQueue', listQueues],
  ['pause', 'queueTxn', (kv) => queue(kv, 'x').pause()],
  ['a burst of pushes', 'beforeNextWrite', pushTogether],
  ["a job's transaction", 'transact', transactInJob],
])(
  '%s fails with advice to update @raft/kv if the client is too old to have the method %s',
  async (_, missing, call) => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    kv.commands[missing] = undefined;
    await expect(call(kv)).rejects.toMatchObject({
      code: 'RAFT_UNSUPPORTED_VERSION',
      message: expect.stringMatching(/@raft\/kv .* too old .*upgrading\.md#updating-the-packages$/),
    });
  },
);
