import { describe, vi } from 'vitest';
import { startService, whyNoService } from '../../../tooling/services/index.mjs';
import { importQuickStart, quickStartTest } from '../../../tooling/vitest/readme.js';

const folder = new URL('..', import.meta.url);
const missing = await whyNoService('consul');

async function quickStart(): Promise<void> {
  await using server = await startService('consul');
  vi.stubEnv('CONSUL_URL', server.url);
  await importQuickStart(folder);
}

describe.skipIf(missing !== undefined)('with a real Consul', () => quickStartTest(folder, ['hello'], quickStart));
