import { joinCluster } from '@raft/node';
import { expect, test } from 'vitest';
import { releasesWith, unpackPinned } from '../../compat/releases.mjs';
import { newFolder } from '../../vitest/folders.ts';

test.each(releasesWith('directory.tar.gz'))(
  'a data directory of release %s opens and takes writes',
  async (release) => {
    const dir = newFolder();
    await unpackPinned(release, 'directory.tar.gz', dir);
    await using cluster = await joinCluster({ dir });
    expect(await cluster.kv.get('shared')).toMatchObject({ value: 'größe ✓' });
    expect(await cluster.kv.set('shared', 'later')).toMatchObject({ ok: true, existed: true });
  },
);
