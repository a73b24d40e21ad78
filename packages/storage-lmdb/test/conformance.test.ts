import { storageConformance, storageKillTest, storageSyncTest } from '@raft/testing/storage';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { type Bundle, bundle } from '../../../tooling/vitest/bundle.mjs';
import { lmdbSubject } from './support/subject.js';

let child: Bundle;
beforeAll(async () => {
  child = await bundle(new URL('./child.ts', import.meta.url));
}, 120_000);
afterAll(() => child.remove());

const subject = lmdbSubject(() => child.file);
storageConformance(subject, { describe, it });
storageKillTest(subject, { kills: Number(process.env.RAFT_STORAGE_KILLS ?? 8) }, { describe, it });
storageSyncTest(subject, { describe, it });
