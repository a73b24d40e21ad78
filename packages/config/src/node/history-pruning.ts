import { readdir, rm, stat, statfs } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { ResolvedConfig } from '../schema/config.js';
import { prefixOf } from './scheduled-backups.js';

/** A file gets this part of the history's room and time, and as many files are kept however large the state is. */
export const leastFiles = 4;

export const fileSpanMs = ({ backup }: ResolvedConfig): number => (backup.interval * backup.retain) / leastFiles;

/**
 * Half of what the disk would have free without the history's `used` bytes, after the next backup and the store's reserve,
 * since the store may be on the same disk. The other half is for a new file, until old ones are removed.
 */
async function roomFor({ backup, storage }: ResolvedConfig, used: number, backupBytes: number): Promise<number> {
  const { bavail, bsize, blocks } = await statfs(backup.directory!);
  if (blocks === 0) return Infinity;
  const reserve = Math.min(storage.disk_reserve, (blocks * bsize) / 4);
  return Math.max(0, used + bavail * bsize - backupBytes - reserve) / 2;
}

/**
 * Removes a node's old history files, and `current` only if the disk has no room for it. `own` selects the files of its cluster. Returns the time of the
 * oldest snapshot that is left, the bytes that the disk has for the history, and the limit that has shortened it, if any.
 */
export async function pruneHistory(
  config: ResolvedConfig,
  current: string,
  own: (paths: readonly string[]) => Promise<readonly string[]>,
): Promise<{ readonly from: number; readonly room: number; readonly limit: string | undefined }> {
  const { directory = '', history_size: most, retain } = config.backup;
  const prefix = prefixOf(config);
  const timeOf = (path = ''): number => Number.parseInt(basename(path).slice(prefix.length), 10) || 0;
  const names = (await readdir(directory)).filter((name) => name.startsWith(prefix) && timeOf(name) > 0).sort();
  const paths = await own(names.reverse().map((name) => join(directory, name)));
  const backups = paths.filter((path) => path.endsWith('.backup'));
  // A file that ended before this time may hold data that were deleted before the oldest backup.
  const expiry =
    backups.length < retain ? 0 : Math.min(timeOf(backups[0]), timeOf(backups[retain - 1]) + fileSpanMs(config));
  const files: { path: string; size: number; mtimeMs: number }[] = [];
  for (const path of paths) if (path.endsWith('.history')) files.push({ path, ...(await stat(path)) });
  // The largest file with a snapshot repeats the others with it, so a member that keeps crashing loses those first.
  files.sort((a, b) => timeOf(b.path) - timeOf(a.path) || b.size - a.size);
  const distinct = files.filter(({ path }, i) => timeOf(path) !== timeOf(files[i - 1]?.path));
  const total = files.reduce((sum, { size }) => sum + size, 0);
  const room = await roomFor(config, total, backups[0] === undefined ? 0 : (await stat(backups[0])).size);
  let from = Date.now();
  let limit: string | undefined;
  let used = 0;
  for (const [i, { path, size, mtimeMs }] of [...new Set([...distinct, ...files])].entries()) {
    used += size;
    const isBeyond = used > room || (used > most && i >= leastFiles);
    const isSpared = (i === 0 || path === current) && size <= room;
    if (isSpared || !(isBeyond || mtimeMs < expiry)) {
      from = Math.min(from, timeOf(path));
      continue;
    }
    if (isBeyond && i < distinct.length) limit = used > room ? 'the room in backup.directory' : 'backup.history_size';
    await rm(path, { force: true });
  }
  return { from, room, limit };
}
