import { afterAll, beforeAll, describe, vi } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { readmeTests } from '../../../tooling/vitest/storage-readme.js';

const missing = await whyNoService('postgres');

describe.skipIf(missing !== undefined)('with a real PostgreSQL', () => {
  let server: Service;
  beforeAll(async () => {
    server = await startService('postgres');
    vi.stubEnv('DATABASE_URL', server.url);
  }, 120_000);
  afterAll(() => server.stop());

  readmeTests(new URL('..', import.meta.url));
});
