import { chmodSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { consulDiscovery } from '@raft/discovery-consul';
import { etcdDiscovery } from '@raft/discovery-etcd';
import { bytePrefixRange } from '@raft/kv/access';
import { expect, it, vi } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { joinCluster } from '../src/index.js';
import { MapWithMachines } from '../src/machines/map-with-machines.js';

/** The files that another user can reach and read, and that have content. */
function readableByOthers(folder: string): string[] {
  if ((statSync(folder).mode & 0o011) === 0) return [];
  return readdirSync(folder).flatMap((name) => {
    const path = join(folder, name);
    const found = statSync(path);
    if (found.isDirectory()) return readableByOthers(path);
    // LMDB's lock file lists its readers, and has no data.
    return found.size > 0 && (found.mode & 0o044) !== 0 && !name.endsWith('-lock') ? [path] : [];
  });
}

it.skipIf(process.platform === 'win32').each(['sqlite', 'level', 'rocksdb', 'lmdb'])(
  'other users can read neither a store of %s nor its backups and history, in directories that were open to all',
  async (type) => {
    const [dir, directory] = ['data', 'backups'].map((name) => join(newFolder(), name));
    for (const folder of [dir, directory]) {
      mkdirSync(folder);
      chmodSync(folder, 0o755);
    }
    await using member = await joinCluster({
      dir,
      thread: false,
      config: { storage: { type }, backup: { directory } },
    });
    await member.kv.set('card', 4929);
    await vi.waitUntil(() => readdirSync(directory).some((name) => name.endsWith('.backup')), { timeout: 30_000 });
    await vi.waitUntil(() => readdirSync(directory).some((name) => name.endsWith('.history')), { timeout: 30_000 });
    expect([dir, directory].flatMap(readableByOthers)).toEqual([]);
  },
);

it.each([
  [consulDiscovery, "serviceName: 'raft'"],
  [etcdDiscovery, "prefix: '/raft/default/'"],
])('a discovery object with default names needs a cluster id', async (create, step) => {
  const options = { id: 'a', dir: newFolder(), thread: false, config: { bind_addr: '127.0.0.1' } };
  await expect(joinCluster({ ...options, discovery: create() })).rejects.toMatchObject({
    code: 'RAFT_INVALID_CONFIG',
    message: expect.stringContaining(step),
  });
});

it('the map checks grants beside other state machines too', () => {
  const changes = [{ op: 'permit', role: 'r', access: 'read', ...bytePrefixRange('team-a') }];
  expect(() => new MapWithMachines({}).raftHooks.check({ type: 'access', changes })).toThrow('separator');
});
