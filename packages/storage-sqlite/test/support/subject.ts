import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type SqliteDriverName, sqliteStorage } from '@raft/storage-sqlite';
import type { StorageSubject } from '@raft/testing/storage';

/** `@raft/storage-sqlite` with one driver, for the kit. A place is the path of a file. */
export function sqliteSubject(
  driver: SqliteDriverName,
  script = (): string => '',
  workerThread: 'always' | 'never' = 'never',
): StorageSubject<string> {
  return {
    name: `sqliteStorage on ${driver}${workerThread === 'always' ? ' in a worker thread' : ''}`,
    setup: () => join(mkdtempSync(join(tmpdir(), 'raft-sqlite-')), 'raft.db'),
    storage: (path) => sqliteStorage({ path, driver, workerThread }),
    teardown: (path) => rmSync(dirname(path), { recursive: true }),
    capabilities: {
      threads: true,
      child: (path) => ({ script: script(), args: [path, driver, workerThread] }),
      inDirectory: (directory) => sqliteStorage({ path: join(directory, 'raft.db'), driver, workerThread }),
      files: (path) => [path],
      layout: (path) => ({ directory: dirname(path), log: /-wal$/ }),
    },
  };
}
