import { mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { discoveryConformance } from '@raft/testing/discovery';
import { folderDiscovery } from '../folder-discovery.js';

discoveryConformance({
  name: 'the folder',
  // Each test gets an empty registry.
  async setup() {
    const folder = await mkdtemp(join(tmpdir(), 'registry-'));
    return { folder, create: () => folderDiscovery(folder) };
  },
  teardown: ({ folder }) => rm(folder, { recursive: true }),
  // A file in place of the folder fails every read and write.
  async outage({ folder }) {
    await rename(folder, `${folder}.away`);
    await writeFile(folder, '');
    return async () => {
      await rm(folder);
      await rename(`${folder}.away`, folder);
    };
  },
  // No entry expires.
  ttlMs: 0,
});
