import { createReadStream } from 'node:fs';
import { memoryStorage, RaftNode } from '@raft/core';
import { describe, test } from 'vitest';
import { releasesWith } from '../../compat/releases.mjs';
import { goldenNode, storageOf, storeKinds } from '../../compat/stores.mjs';
import { expectComplete, expectState, goldenStores, load } from './golden-stores.ts';

describe.each(releasesWith('stores.tar.gz'))('what release %s stored', (release) => {
  const { pathOf, expectedOf } = goldenStores(release);

  for (const kind of storeKinds.filter(({ engine }) => engine !== 'postgres')) {
    test(`opens complete and takes writes: ${kind.name}`, () =>
      expectComplete(() => storageOf(load, kind, pathOf(kind.name)), expectedOf(kind.name)));
  }

  test('as a backup restores with its state and its client sessions', async () => {
    const storage = memoryStorage();
    const backup = createReadStream(pathOf('sqlite_plain_stopped', 'backup'));
    await RaftNode.restore(backup, storage, { nodeId: 'n1', clusterId: 'golden', address: 'memory', port: 1 });
    await using node = await goldenNode(load, storage);
    await node.start();
    await expectState(node, expectedOf('sqlite_plain_stopped'));
  });
});
