import { readdir, rm, stat, statfs } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { ResolvedConfig } from '../schema/config.js';

/** A file gets this part of the history's room and time, and as many files are kept however large the state is. */
export const leastFiles = 4;

/** The longest time that one file follows the log. */
export const fileSpanMs = ({ interval, retain }: ResolvedConfig['backup']): number => (interval * retain) / leastFiles;

interface Pruning {
  readonly directory: string;
  /** Starts the names of this node's files. */
  readonly prefix: string;
  /** The file that is being written. */
  readonly current: string;
  /** Selects the files that are of this node's cluster. */
  own(paths: readonly string[]): Promise<readonly string[]>;
}

interface Pruned {
  /** The time of the oldest snapshot that is left. */
  readonly from: number;
  /** The bytes that the disk has for the history. */
  readonly room: number;
  /** What has shortened the history, if it was not its age. */
  readonly limit: string | undefined;
}

/** Removes a node's old history files. */
export async function pruneHistory(
  backup: ResolvedConfig['backup'],
  { directory, prefix, current, own }: Pruning,
): Promise<Pruned> {
  const timeOf = (path = ''): number => Number.parseInt(basename(path).slice(prefix.length), 10) || 0;
  const names = (await readdir(directory)).filter((name) => name.startsWith(prefix) && timeOf(name) > 0);
  const paths = await own(
    names
      .map((name) => join(directory, name))
      .sort()
      .reverse(),
  );
  const backups = paths.filter((path) => path.endsWith('.backup')).map(timeOf);
  // A file that ended before this time may hold data that were deleted before the oldest backup.
  const expiry =
    backups.length < backup.retain ? 0 : Math.min(backups[0]!, backups[backup.retain - 1]! + fileSpanMs(backup));
  const files: { path: string; size: number; mtimeMs: number }[] = [];
  for (const path of paths.filter((one) => one.endsWith('.history'))) files.push({ path, ...(await stat(path)) });
  // The largest file with a snapshot repeats the others with it, so a member that keeps crashing loses those first.
  files.sort((a, b) => timeOf(b.path) - timeOf(a.path) || b.size - a.size);
  const distinct = files.filter(({ path }, i, all) => timeOf(path) !== timeOf(all[i - 1]?.path));
  // The other half is left for the backups, and for a store on the same disk.
  const { bavail, bsize, blocks } = await statfs(directory);
  const room = files.reduce((sum, { size }) => sum + size, blocks === 0 ? Infinity : bavail * bsize) / 2;
  let from = Date.now();
  let limit: string | undefined;
  let used = 0;
  for (const [i, { path, size, mtimeMs }] of [...new Set([...distinct, ...files])].entries()) {
    used += size;
    const isBeyond = used > room || (used > backup.history_size && i >= leastFiles);
    if (i === 0 || path === current || !(isBeyond || mtimeMs < expiry)) {
      from = Math.min(from, timeOf(path));
      continue;
    }
    if (isBeyond && i < distinct.length) limit = used > room ? 'the room in backup.directory' : 'backup.history_size';
    await rm(path, { force: true });
  }
  return { from, room, limit };
}
