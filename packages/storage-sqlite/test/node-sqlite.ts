import { storageConformance, storageKillTest, storageSyncTest } from '@raft/testing/storage';
import { sqliteSubject } from './support/subject.js';

/** The kit on `node:sqlite`, for Node's own test runner: run by node-sqlite.slow.test.ts with a Node that has the module. */
const [script = ''] = process.argv.slice(2);
for (const workerThread of ['never', 'always'] as const) {
  const subject = sqliteSubject('node:sqlite', () => script, workerThread);
  storageConformance(subject);
  storageKillTest(subject, { kills: 8 });
  storageSyncTest(subject);
}
