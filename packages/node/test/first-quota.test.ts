import { expect, it } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { joinCluster } from '../src/index.ts';

it('a new member has its quota from its first write on', async () => {
  await using cluster = await joinCluster({ dir: newFolder(), thread: false, config: { map: { quota: '200KiB' } } });
  await expect(cluster.kv.set('large', 'x'.repeat(400_000))).rejects.toMatchObject({ code: 'RAFT_QUOTA_EXCEEDED' });
});
