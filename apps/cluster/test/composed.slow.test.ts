import { adminClient } from '@raft/admin-http';
import { expect, it } from 'vitest';
import { startService, whyNoService } from '../../../tooling/services/index.mjs';
import { freeBase } from '../src/launcher/ports.js';
import { inFolder, run } from './programs.js';

const missing = await whyNoService('consul');

async function servesAndRestarts(more: NodeJS.ProcessEnv): Promise<void> {
  await inFolder(async (folder) => {
    const base = await freeBase(3);
    const env = { ...more, BASE_PORT: String(base), DATA_DIR: folder };
    const urlOf = (number: number): string => `http://127.0.0.1:${base + 200 + number}/consensus`;
    for (const count of [1, 2]) {
      const programs = ['1', '2', '3'].map((number) => run('composed', [number], env));
      await Promise.all(programs.map((program) => program.prints(/serves/)));
      for (const number of [1, 2, 3]) {
        await expect.poll(async () => (await fetch(`${urlOf(number)}/readyz`)).status, { timeout: 60_000 }).toBe(200);
      }
      await adminClient({ url: urlOf(1) }).apply({ type: 'set', payload: { key: `run-${count}`, value: true } });
      expect((await adminClient({ url: urlOf(2) }).read({ type: 'count', prefix: '' })).value).toBe(count);
      expect(await (await fetch(`${urlOf(1)}/metrics`)).text()).toContain('raft_operations_total');
      for (const program of programs) program.signal('SIGTERM');
      await Promise.all(programs.map((program) => program.succeeds()));
    }
  });
}

it(
  'three nodes composed by hand form a cluster, serve, stop and keep their data',
  () => servesAndRestarts({}),
  180_000,
);

it.skipIf(missing !== undefined)('they do the same with Consul as their discovery', { timeout: 180_000 }, async () => {
  await using consul = await startService('consul');
  await servesAndRestarts({ CONSUL_URL: consul.url });
});
