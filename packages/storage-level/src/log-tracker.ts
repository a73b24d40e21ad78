import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type SideFiles, syncDirectory } from '@raft/core/storage';

/** The name of a log or table. */
export const fileName = (number: number, extension: string): string =>
  `${String(number).padStart(6, '0')}.${extension}`;

export const isLog = (name: string): boolean => /^\d{6,}\.log$/.test(name);

/** The numbers of the logs in a directory, ascending. */
export function logsIn(directory: string): number[] {
  const names = readdirSync(directory).filter(isLog);
  return names.map((name) => Number.parseInt(name, 10)).sort((a, b) => a - b);
}

/** How far a directory was synced. */
export interface SyncMark {
  /** The manifest's first log when the store was opened. Never decreases. */
  readonly firstLog: number;
  /** The synced bytes of the latest logs, by their numbers. */
  readonly logs: ReadonlyMap<number, number>;
}

/** Maximum logs in a mark. The libraries use fewer at a time. */
const maxLogs = 7;

export function decodeMark(fields: readonly number[] | undefined): SyncMark | undefined {
  if (fields === undefined) return undefined;
  const pairs = Array.from({ length: maxLogs }, (_, at) => [fields[1 + 2 * at]!, fields[2 + 2 * at]!] as const);
  return { firstLog: fields[0]!, logs: new Map(pairs.filter(([, bytes]) => bytes > 0)) };
}

/** Keeps the sync mark up to date. Writes are synced one at a time, so a log is always synced to its end. */
export class LogTracker {
  readonly #directory: string;
  readonly #sideFiles: SideFiles;
  readonly #firstLog: number;
  /** Number and bytes of each log, the latest first. */
  readonly #logs: number[] = [];
  #latest: string | undefined;

  constructor(directory: string, sideFiles: SideFiles, firstLog: number) {
    this.#directory = directory;
    this.#sideFiles = sideFiles;
    this.#firstLog = firstLog;
    const describe = (): number[] => {
      // LevelDB renames `CURRENT` without a sync. The mark must not reach the disk before the manifest that it describes.
      syncDirectory(directory);
      return [firstLog];
    };
    sideFiles.writeMark(describe, { sync: true });
  }

  /** A batch was written and synced. */
  synced(): void {
    this.#sideFiles.writeMark(this.#describe);
  }

  readonly #describe = (): number[] => {
    if (!this.#hasGrown()) this.#findLatest();
    return [this.#firstLog, ...this.#logs];
  };

  #hasGrown(): boolean {
    const size = this.#latest === undefined ? 0 : (statSync(this.#latest, { throwIfNoEntry: false })?.size ?? 0);
    if (size <= (this.#logs[1] ?? 0)) return false;
    this.#logs[1] = size;
    return true;
  }

  /** The library has switched logs. It may have switched again since, to a log that is still empty. */
  #findLatest(): void {
    for (const number of logsIn(this.#directory).filter((found) => found > (this.#logs[0] ?? 0))) {
      this.#latest = join(this.#directory, fileName(number, 'log'));
      this.#logs.unshift(number, 0);
      this.#hasGrown();
    }
    this.#logs.splice(2 * maxLogs);
  }
}
