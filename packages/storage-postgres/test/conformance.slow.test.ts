import { afterAll, beforeAll, describe } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { childScript, storeKit } from '../../../tooling/vitest/store-kit.ts';
import { postgresSubject } from './support/subject.js';

const missing = await whyNoService('postgres');

describe.skipIf(missing !== undefined)('with a real PostgreSQL', () => {
  let server: Service;
  const script = childScript(new URL('./child.ts', import.meta.url));
  beforeAll(async () => {
    server = await startService('postgres');
  }, 120_000);
  afterAll(() => server.stop(), 120_000);

  storeKit(
    postgresSubject(() => server, script),
    'all',
  );
});
