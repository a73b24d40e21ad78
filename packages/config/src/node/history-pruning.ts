import { readdir, rm, stat, statfs } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { ResolvedConfig } from '../schema/config.js';
import { prefixOf } from './scheduled-backups.js';

/** A file gets this part of the history's room and time, and as many files are kept however large the state is. */
export const leastFiles = 4;

export const fileSpanMs = ({ backup }: ResolvedConfig): number => (backup.interval * backup.retain) / leastFiles;

/**
 * Removes a node's old history files, but never `current`. `own` selects the files of its cluster. Returns the time of the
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
  const backups = paths.filter((path) => path.endsWith('.backup')).map(timeOf);
  // A file that ended before this time may hold data that were deleted before the oldest backup.
  const expiry = backups.length < retain ? 0 : Math.min(backups[0]!, backups[retain - 1]! + fileSpanMs(config));
  const files: { path: string; size: number; mtimeMs: number }[] = [];
  for (const path of paths) if (path.endsWith('.history')) files.push({ path, ...(await stat(path)) });
  // The largest file with a snapshot repeats the others with it, so a member that keeps crashing loses those first.
  files.sort((a, b) => timeOf(b.path) - timeOf(a.path) || b.size - a.size);
  const distinct = files.filter(({ path }, i) => timeOf(path) !== timeOf(files[i - 1]?.path));
  // The other half is left for the backups, and for a store on the same disk.
  const { bavail, bsize, blocks } = await statfs(directory);
  const room = files.reduce((sum, { size }) => sum + size, blocks === 0 ? Infinity : bavail * bsize) / 2;
  let from = Date.now();
  let limit: string | undefined;
  let used = 0;
  for (const [i, { path, size, mtimeMs }] of [...new Set([...distinct, ...files])].entries()) {
    used += size;
    const isBeyond = used > room || (used > most && i >= leastFiles);
    if (i === 0 || path === current || !(isBeyond || mtimeMs < expiry)) {
      from = Math.min(from, timeOf(path));
      continue;
    }
    if (isBeyond && i < distinct.length) limit = used > room ? 'the room in backup.directory' : 'backup.history_size';
    await rm(path, { force: true });
  }
  return { from, room, limit };
}
