import { lock, queue } from '@raft/coordination';
import { MemoryNetwork } from '@raft/core';
import { KvClient } from '@raft/kv';
import { leastVersion } from '@raft/kv/internal';
import { expect, test } from 'vitest';
import { releasesWith, unpackPinned } from '../../compat/releases.mjs';
import { goldenVoter } from '../../compat/stores.mjs';
import { newFolder } from '../../vitest/folders.ts';
import { load } from './golden-stores.ts';

const cases = releasesWith('cluster.tar.gz').flatMap((release) => [1, 3].map((gone) => ({ release, gone })));

// n3 lacks the last write, so without n1 it has to catch up from n2.
test.each(cases)(
  'three members on the data of release $release serve jobs and locks, although n$gone never returns',
  { timeout: 120_000 },
  async ({ release, gone }) => {
    const folder = newFolder();
    await unpackPinned(release, 'cluster.tar.gz', folder);
    for (const round of [1, 2]) {
      const network = new MemoryNetwork();
      await using one = await goldenVoter(load, folder, 2, network);
      await using other = await goldenVoter(load, folder, gone === 1 ? 3 : 1, network);
      await Promise.all([one.start(), other.start()]);
      const kv = new KvClient(other);
      const jobs = queue(kv, 'q');
      await jobs.push(round, { id: `job-${round}`, priority: 1 });
      expect(other.clusterInfo().applicationVersion).toBeGreaterThanOrEqual(leastVersion);
      await (await lock(kv, 'name')).release();
      expect(await jobs.size()).toBe(round);
      const values = await Promise.all(['first', 'snapshot', 'log'].map(async (key) => (await kv.get(key))?.value));
      expect(values).toEqual(['größe ✓', 1, 2]);
    }
  },
);
