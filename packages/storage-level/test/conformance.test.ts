import { levelStorage } from '@raft/storage-level';
import { storageConformance, storageKillTest, storageSyncTest } from '@raft/testing/storage';
import { MemoryLevel } from 'memory-level';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { type Bundle, bundle } from '../../../tooling/vitest/bundle.mjs';
import { levelSubject } from './support/subject.js';

let child: Bundle;
beforeAll(async () => {
  child = await bundle(new URL('./child.ts', import.meta.url));
}, 120_000);
afterAll(() => child.remove());

for (const engine of ['leveldb', 'rocksdb'] as const) {
  const subject = levelSubject(engine, () => child.file);
  storageConformance(subject, { describe, it });
  storageKillTest(subject, { kills: Number(process.env.RAFT_STORAGE_KILLS ?? 8) }, { describe, it });
  storageSyncTest(subject, { describe, it });
}

storageConformance<MemoryLevel>(
  {
    name: 'levelStorage over a database that was handed in',
    setup: () => new MemoryLevel(),
    storage: (database) => levelStorage({ database }),
    teardown: () => {},
  },
  { describe, it },
);
