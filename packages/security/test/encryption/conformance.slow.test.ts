import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Storage } from '@raft/core';
import { encryptedStorage } from '@raft/security';
import { sqliteStorage } from '@raft/storage-sqlite';
import { type StorageSubject, storageConformance, storageKillTest } from '@raft/testing/storage';
import { kitRunner } from '../../../../tooling/vitest/kit-runner.ts';
import { childScript } from '../../../../tooling/vitest/store-kit.ts';

const key = 'ab'.repeat(32);
const encryptedFile = (path: string): Storage =>
  encryptedStorage(sqliteStorage({ path, driver: 'better-sqlite3' }), { key });

/** For the 100,000 records of one of the cases, on a busy machine. */
const timeoutMs = 120_000;

const script = childScript(new URL('./child.ts', import.meta.url));

const overFile: StorageSubject<string> = {
  name: 'encryptedStorage over sqliteStorage',
  setup: () => join(mkdtempSync(join(tmpdir(), 'raft-security-')), 'raft.db'),
  storage: encryptedFile,
  teardown: (path) => rmSync(dirname(path), { recursive: true }),
  capabilities: {
    child: (path) => ({ script: script(), args: [path, key] }),
    inDirectory: (directory) => encryptedFile(join(directory, 'raft.db')),
    files: (path) => [path],
  },
  timeoutMs,
};

/** A new key at every opening, so that processes are killed during a rekey. */
const changing = ((): StorageSubject<string> => {
  const keys = ['ab', 'cd', 'ef'].map((byte) => byte.repeat(32));
  const next = (): string[] => {
    keys.push(keys.shift()!); // there are three
    return keys;
  };
  return {
    ...overFile,
    name: 'encryptedStorage with changing keys',
    storage: (path) => {
      const [key = '', ...previousKeys] = next();
      return encryptedStorage(sqliteStorage({ path, driver: 'better-sqlite3' }), { key, previousKeys });
    },
    capabilities: { child: (path) => ({ script: script(), args: [path, ...next()] }) },
  };
})();
storageConformance(overFile, kitRunner);
storageKillTest(changing, { kills: Number(process.env.RAFT_STORAGE_KILLS ?? 8) }, kitRunner);
