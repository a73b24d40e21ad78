/** Writes files other than a store's so that they survive a power cut. */
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { mkdir, open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { parentsOfCreated, syncDirectory } from './claim.js';

/** A user may write to a directory without the right to open it, and some file systems cannot sync one. */
const unsupported = new Set<unknown>(['EACCES', 'EPERM', 'EINVAL', 'ENOTSUP', 'EBADF']);

function throwUnlessUnsupported(error: unknown): void {
  if (!unsupported.has((error as NodeJS.ErrnoException).code)) throw error;
}

/** Makes the names in a directory durable, where the system allows it. */
export async function syncNames(directory: string): Promise<void> {
  if (process.platform === 'win32') return;
  await open(directory, 'r')
    .then((handle) => handle.sync().finally(() => handle.close()))
    .catch(throwUnlessUnsupported);
}

/** Creates a directory with its parents. Returns the first one that was missing. */
export async function makeDirectoryDurably(directory: string, mode = 0o777): Promise<string | undefined> {
  const firstCreated = await mkdir(directory, { recursive: true, mode });
  for (const parent of parentsOfCreated(directory, firstCreated)) await syncNames(parent);
  return firstCreated;
}

/**
 * Replaces a small file through `draft`, a path in the same directory. A power cut leaves the old content or the new.
 */
export function replaceDurably(file: string, text: string, draft: string, mode = 0o666): void {
  try {
    writeFileSync(draft, text, { mode, flush: true });
    renameSync(draft, file);
  } finally {
    rmSync(draft, { force: true });
  }
  try {
    syncDirectory(dirname(file));
  } catch (error) {
    throwUnlessUnsupported(error);
  }
}
