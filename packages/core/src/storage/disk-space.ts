import { readdir, stat, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import type { DiskSpace } from '@raft/base';

/** The space on the file system that holds `path`, which must exist. */
export async function diskSpaceAt(path: string): Promise<DiskSpace> {
  const { bavail, blocks, bsize } = await statfs(path);
  return { freeBytes: bavail * bsize, totalBytes: blocks * bsize };
}

/** The bytes that a file, or the files of a directory, take on the disk. A sparse file takes less than its size. */
export async function allocatedBytesAt(path: string): Promise<number> {
  const stats = await stat(path);
  if (!stats.isDirectory()) return Math.min(stats.size, 512 * stats.blocks);
  // A store may remove a file meanwhile.
  const sizes = (await readdir(path)).map((name) => allocatedBytesAt(join(path, name)).catch(() => 0));
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
}
