import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RaftNode, type Storage } from '@raft/core';
import { KvClient } from '@raft/kv';
import { afterAll, beforeAll, expect } from 'vitest';
import { loaderOf } from '../../compat/checkout.mjs';
import { unpackPinned } from '../../compat/releases.mjs';
import { goldenNode } from '../../compat/stores.mjs';
import type { Expected } from '../../compat/write-store.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

export const load = loaderOf(root, 'src');

type Node = Awaited<ReturnType<typeof goldenNode>>;

/** The state is the release's, and a repeated session command gets its first response without being applied again. */
export async function expectState(node: Node, { entries, sessions }: Expected): Promise<void> {
  for (const { session, command, result } of sessions) {
    expect((await node.apply(command, { session })).value).toEqual(result);
  }
  expect((await new KvClient(node).range()).entries).toMatchObject(entries);
}

export async function expectComplete(open: () => Promise<Storage>, expected: Expected): Promise<void> {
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

/** Unpacks a release's stores for the tests of this suite. */
export function goldenStores(release: string) {
  let folder: string;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'raft-golden-'));
    await unpackPinned(release, 'stores.tar.gz', folder);
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const pathOf = (...names: string[]): string => join(folder, ...names);
  return {
    pathOf,
    expectedOf: (name: string): Expected => JSON.parse(readFileSync(pathOf(name, 'expected.json'), 'utf8')),
  };
}
