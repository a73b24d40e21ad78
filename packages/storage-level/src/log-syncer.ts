import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { isLog } from './log-tracker.js';

async function syncLog(path: string): Promise<void> {
  const file = await open(path, 'r+').catch((error: NodeJS.ErrnoException) => {
    // The library removes a log only when its records are in a synced table.
    if (error.code !== 'ENOENT') throw error;
  });
  await file?.datasync().finally(() => file.close());
}

async function syncNames(path: string): Promise<void> {
  // Windows neither needs it nor can open a directory.
  if (process.platform === 'win32') return;
  const directory = await open(path, 'r');
  await directory.sync().finally(() => directory.close());
}

/**
 * Does in Node's thread pool what the libraries should do for a write with `sync`: it syncs every live log, and the
 * directory once a log is new.
 */
export class LogSyncer {
  readonly #directory: string;
  /** The logs whose names are durable. */
  #named: readonly string[] = [];

  constructor(directory: string) {
    this.#directory = directory;
  }

  async sync(): Promise<void> {
    const logs = (await readdir(this.#directory)).filter(isLog);
    for (const log of logs) await syncLog(join(this.#directory, log));
    if (logs.some((log) => !this.#named.includes(log))) await syncNames(this.#directory);
    this.#named = logs;
  }
}
