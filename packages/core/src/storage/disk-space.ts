import { statfs } from 'node:fs/promises';
import type { DiskSpace } from '../contracts/storage.js';

/** The space on the file system that holds `path`, which must exist. */
export async function diskSpaceAt(path: string): Promise<DiskSpace> {
  const { bavail, blocks, bsize } = await statfs(path);
  return { freeBytes: bavail * bsize, totalBytes: blocks * bsize };
}
