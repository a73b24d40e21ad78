import { describe, vi } from 'vitest';
import { startService, whyNoService } from '../../../tooling/services/index.mjs';
import { importQuickStart, quickStartTest } from '../../../tooling/vitest/readme.js';
import { etcdName } from './support/real-etcd.js';

const folder = new URL('..', import.meta.url);
const missing = await whyNoService(etcdName);

async function quickStart(): Promise<void> {
  await using server = await startService(etcdName);
  vi.stubEnv('ETCD_URL', server.url);
  await importQuickStart(folder);
}

describe.skipIf(missing !== undefined)('with a real etcd', () => quickStartTest(folder, ['hello'], quickStart));
