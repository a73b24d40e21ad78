import { chmodSync, chownSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { levelStorage } from '@raft/storage-level';
import { describe, expect, it } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';

const key = Buffer.from('k');

/** Returns the value that was there before. */
async function write(path: string, value: string): Promise<string | undefined> {
  const storage = levelStorage({ path });
  await storage.open();
  const before = await storage.get(key);
  await storage.set(key, Buffer.from(value), { sync: true });
  await storage.close();
  return before ? Buffer.from(before).toString() : undefined;
}

const waysToShare = {
  'is shared like /tmp': (path: string) => chmodSync(path, 0o1777),
  ...(process.getuid?.() === 0 && {
    'another user owns': (path: string) => {
      chmodSync(path, 0o777);
      chownSync(path, 60_001, 60_001);
    },
  }),
};

describe.skipIf(process.platform === 'win32').each(Object.entries(waysToShare))('a directory that %s', (_, share) => {
  it('gets no new store, but the folder that the error advises does', async () => {
    const volume = newFolder();
    share(volume);
    const inside = join(volume, 'raft');
    await expect(write(volume, 'secret')).rejects.toMatchObject({
      code: 'RAFT_INVALID_CONFIG',
      message: expect.stringContaining(inside),
    });
    expect(readdirSync(volume)).toEqual([]);
    await write(inside, 'secret');
    expect(statSync(inside).mode & 0o077).toBe(0);
  });

  it('keeps its existing store', async () => {
    const volume = newFolder();
    await write(volume, 'old');
    share(volume);
    expect(await write(volume, 'new')).toBe('old');
  });
});
