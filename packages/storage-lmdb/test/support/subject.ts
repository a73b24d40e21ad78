import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { lmdbStorage } from '@raft/storage-lmdb';
import type { StorageSubject } from '@raft/testing/storage';

/** `@raft/storage-lmdb`, for the kit. A place is the path of a file. */
export function lmdbSubject(script = (): string => ''): StorageSubject<string> {
  return {
    name: 'lmdbStorage',
    setup: () => join(mkdtempSync(join(tmpdir(), 'raft-lmdb-')), 'raft.mdb'),
    storage: (path) => lmdbStorage({ path }),
    teardown: (path) => rmSync(dirname(path), { recursive: true }),
    capabilities: {
      threads: true,
      child: (path) => ({ script: script(), args: [path] }),
      inDirectory: (directory) => lmdbStorage({ path: join(directory, 'raft.mdb') }),
      files: (path) => [path],
      // The two meta pages.
      layout: (path) => ({ directory: dirname(path), log: /\.mdb$/, commitBytes: 8_192 }),
    },
  };
}
