import { storageConformance, storageKillTest, storageSyncTest } from '@raft/testing/storage';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { type Bundle, bundle } from '../../../tooling/vitest/bundle.mjs';
import { sqliteSubject } from './support/subject.js';

let child: Bundle;
beforeAll(async () => {
  child = await bundle(new URL('./child.ts', import.meta.url));
}, 120_000);
afterAll(() => child.remove());

const script = (): string => child.file;

for (const subject of [
  sqliteSubject('better-sqlite3', script),
  sqliteSubject('better-sqlite3', script, 'always'),
  sqliteSubject('sqlite3', script),
]) {
  storageConformance(subject, { describe, it });
  storageKillTest(subject, { kills: Number(process.env.RAFT_STORAGE_KILLS ?? 8) }, { describe, it });
  storageSyncTest(subject, { describe, it });
}
