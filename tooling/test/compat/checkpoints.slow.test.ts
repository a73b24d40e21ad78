import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { listNode } from '../../compat/persistent-list.mjs';
import { releasesWith, unpackPinned } from '../../compat/releases.mjs';
import { newFolder } from '../../vitest/folders.ts';
import { load } from './golden-stores.ts';

const items = ['checkpoint', 'log'].flatMap((round) => ['in a session', 1, 2, 3].map((name) => `${round} ${name}`));

describe.each(releasesWith('checkpoint.tar.gz'))('a checkpoint of release %s', (release) => {
  async function unpacked() {
    const folder = newFolder();
    await unpackPinned(release, 'checkpoint.tar.gz', folder);
    return folder;
  }

  test('opens with its state and sessions, takes writes, and restarts', async () => {
    const folder = await unpacked();
    for (const added of [[], ['new']]) {
      await using node = await listNode(load, folder);
      await node.start();
      expect(node.latestSnapshot.externalState).toBeDefined();
      const retry = (id) => node.apply(`${id} in a session`, { session: { id, sequence: 1 } });
      expect([(await retry('checkpoint')).value, (await retry('log')).value]).toEqual([1, 5]);
      expect((await node.read(null)).value).toEqual([...items, ...added]);
      await node.apply('new');
    }
  });

  test("is not taken for a whole snapshot when the state machine's file is missing", async () => {
    const folder = await unpacked();
    rmSync(join(folder, 'list.json'));
    await using node = await listNode(load, folder);
    await expect(node.start()).rejects.toMatchObject({ code: 'RAFT_LOG_INCONSISTENT' });
  });
});
