import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type LevelEngineName, levelStorage } from '@raft/storage-level';
import type { StorageSubject } from '@raft/testing/storage';

/** `@raft/storage-level` with one library, for the kit. A place is the path of a directory. */
export function levelSubject(engine: LevelEngineName, script = (): string => ''): StorageSubject<string> {
  return {
    name: `levelStorage on ${engine}`,
    setup: () => join(mkdtempSync(join(tmpdir(), 'raft-level-')), 'store'),
    storage: (path) => levelStorage({ path, engine }),
    teardown: (path) => rmSync(dirname(path), { recursive: true }),
    capabilities: {
      threads: true,
      child: (path) => ({ script: script(), args: [path, engine] }),
      inDirectory: (directory) => levelStorage({ path: join(directory, 'store'), engine }),
      layout: (directory) => ({ directory, log: /\.log$/ }),
      files: (path) =>
        readdirSync(path)
          .filter((name) => /\.(log|ldb|sst)$/.test(name))
          .map((name) => join(path, name)),
    },
  };
}
