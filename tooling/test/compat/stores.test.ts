import { createReadStream, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memoryStorage, RaftNode, type Storage } from '@raft/core';
import { KvClient } from '@raft/kv';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { loaderOf } from '../../compat/checkout.mjs';
import { pinnedReleases, unpackPinned } from '../../compat/releases.mjs';
import { goldenNode, storageOf, storeKinds } from '../../compat/stores.mjs';
import type { Expected } from '../../compat/write-store.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { runPostgresTool, type Service, startService, whyNoService } from '../../services/index.mjs';

const load = loaderOf(root, 'src');
const noPostgres = await whyNoService('postgres');

type Node = Awaited<ReturnType<typeof goldenNode>>;

/** The state is the release's, and a repeated session command gets its first response without being applied again. */
async function expectState(node: Node, { entries, sessions }: Expected): Promise<void> {
  for (const { session, command, result } of sessions) {
    expect((await node.apply(command, { session })).value).toEqual(result);
  }
  expect((await new KvClient(node).range()).entries).toMatchObject(entries);
}

async function expectComplete(open: () => Promise<Storage>, expected: Expected): Promise<void> {
  const { configuration, lastIndex, snapshotIndex, term } = expected;
  expect(lastIndex).toBeGreaterThan(snapshotIndex);
  const stored = { term, votedFor: 'n1', lastIndex, snapshot: { index: snapshotIndex }, configuration };
  expect(await RaftNode.inspect(await open())).toMatchObject({ ...stored, lostUpTo: null, damaged: [] });

  await using node = await goldenNode(load, await open());
  await node.start();
  await expectState(node, expected);
  expect(node.configuration().configuration).toMatchObject(configuration);
  const { version } = await new KvClient(node).set('upgraded', true);
  await node.stop();

  await using restarted = await goldenNode(load, await open());
  await restarted.start();
  const added = { key: 'upgraded', value: true, version };
  await expectState(restarted, { ...expected, entries: [...expected.entries, added] });
}

describe.each(pinnedReleases())('what release %s stored', (release) => {
  let folder: string;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'raft-golden-'));
    await unpackPinned(release, 'stores.tar.gz', folder);
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const expectedOf = (name: string): Expected => JSON.parse(readFileSync(join(folder, name, 'expected.json'), 'utf8'));

  for (const kind of storeKinds.filter(({ engine }) => engine !== 'postgres')) {
    test.concurrent(`opens complete and takes writes: ${kind.name}`, () =>
      expectComplete(() => storageOf(load, kind, join(folder, kind.name)), expectedOf(kind.name)));
  }

  describe.skipIf(noPostgres !== undefined)('in PostgreSQL', () => {
    let server: Service;
    beforeAll(async () => {
      server = await startService('postgres');
    }, 120_000);
    afterAll(() => server.stop(), 120_000);

    for (const kind of storeKinds.filter(({ engine }) => engine === 'postgres')) {
      test.concurrent(`opens complete and takes writes: ${kind.name}`, async () => {
        await runPostgresTool('psql', [
          server.url,
          '-Xv',
          'ON_ERROR_STOP=1',
          '-f',
          join(folder, kind.name, 'dump.sql'),
        ]);
        await expectComplete(() => storageOf(load, kind, server.url), expectedOf(kind.name));
      });
    }
  });

  test('as a backup restores with its state and its client sessions', async () => {
    const storage = memoryStorage();
    const backup = createReadStream(join(folder, 'sqlite_plain_stopped', 'backup'));
    await RaftNode.restore(backup, storage, { nodeId: 'n1', clusterId: 'golden', address: 'memory', port: 1 });
    await using node = await goldenNode(load, storage);
    await node.start();
    await expectState(node, expectedOf('sqlite_plain_stopped'));
  });
});
