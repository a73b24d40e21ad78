import { storageConformance, storageKillTest, storageSyncTest } from '@raft/testing/storage';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { type Bundle, bundle } from '../../../tooling/vitest/bundle.mjs';
import { postgresSubject } from './support/subject.js';

const missing = await whyNoService('postgres');

describe.skipIf(missing !== undefined)('with a real PostgreSQL', () => {
  let server: Service;
  let child: Bundle;
  beforeAll(async () => {
    [server, child] = await Promise.all([startService('postgres'), bundle(new URL('./child.ts', import.meta.url))]);
  }, 120_000);
  afterAll(async () => {
    await server.stop();
    child.remove();
  }, 120_000);

  const subject = postgresSubject(
    () => server,
    () => child.file,
  );
  storageConformance(subject, { describe, it });
  storageKillTest(subject, { kills: Number(process.env.RAFT_STORAGE_KILLS ?? 8) }, { describe, it });
  storageSyncTest(subject, { describe, it });
});
