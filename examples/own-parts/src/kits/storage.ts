import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type StorageSubject, storageConformance, storageKillTest, storageSyncTest } from '@raft/testing/storage';
import { FileStorage } from '../storage/file-storage.js';

const subject: StorageSubject<string> = {
  name: 'the file store',
  setup: () => mkdtempSync(join(tmpdir(), 'file-store-')),
  // A new object for each call, or the lock is not tested.
  storage: (directory) => new FileStorage(directory),
  teardown: (directory) => rmSync(directory, { recursive: true }),
  capabilities: {
    child: (directory) => ({ script: join(import.meta.dirname, 'storage-child.js'), args: [directory] }),
    threads: true,
    inDirectory: (directory) => new FileStorage(directory),
    files: (directory) => [join(directory, 'journal'), join(directory, 'synced')],
    layout: (directory) => ({ directory, log: /^journal$/ }),
  },
};

storageConformance(subject);
storageKillTest(subject, { kills: 8 });
storageSyncTest(subject);
