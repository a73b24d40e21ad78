import { readFileSync } from 'node:fs';
import { describe, vi } from 'vitest';
import { serveRecords, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { importQuickStart, quickStartTest, stubFreePorts } from '../../../tooling/vitest/readme.js';

const folder = new URL('..', import.meta.url);
const missing = await whyNoService('dns');

async function quickStart(): Promise<void> {
  await using server = await startService('dns');
  const ports = await stubFreePorts('PORTS', 3);
  const zone = /```zone\n([\s\S]*?)\n```/.exec(readFileSync(new URL('README.md', folder), 'utf8'))![1]!;
  await serveRecords(server, zone.replaceAll(/700(\d)/g, (_, n) => String(ports[n - 1])).split('\n'));
  vi.stubEnv('DNS_SERVER', server.url);
  await importQuickStart(folder);
}

describe.skipIf(missing !== undefined)('with a real DNS server', () => quickStartTest(folder, ['hello'], quickStart));
