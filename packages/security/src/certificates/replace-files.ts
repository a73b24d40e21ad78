// Core's helpers for this are not frozen, so a package that has core as a peer cannot use them.
import { randomUUID } from 'node:crypto';
import { existsSync, renameSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { syncDirectory } from '@raft/core/storage';

interface NewFile {
  readonly path: string;
  readonly text: string;
  readonly mode: number;
}

/** The errors of a directory that this user may not open, or that its file system cannot sync. */
const unsupported = new Set<unknown>(['EACCES', 'EPERM', 'EINVAL', 'ENOTSUP', 'EBADF']);

/** The directories that gain a name when `path` is created. */
function changedBy(path: string): string[] {
  const parent = dirname(path);
  return existsSync(parent) || parent === path ? [parent] : [parent, ...changedBy(parent)];
}

/**
 * Replaces each file atomically and durably. All are written before the first is renamed, so that neither a full disk
 * nor a sync comes between a key and its certificate.
 */
export async function replaceFiles(files: readonly NewFile[]): Promise<void> {
  const directories = new Set(files.flatMap(({ path }) => changedBy(path)));
  const drafts = files.map((file) => ({ draft: `${file.path}.${randomUUID()}.tmp`, ...file }));
  try {
    for (const { draft, text, mode } of drafts) {
      await mkdir(dirname(draft), { recursive: true });
      await writeFile(draft, text, { flag: 'wx', mode, flush: true });
    }
    for (const { draft, path } of drafts) renameSync(draft, path);
  } catch (error) {
    await Promise.allSettled(drafts.map(({ draft }) => rm(draft)));
    throw error;
  }
  for (const directory of directories) {
    try {
      syncDirectory(directory);
    } catch (error) {
      if (!unsupported.has((error as NodeJS.ErrnoException).code)) throw error;
    }
  }
}
