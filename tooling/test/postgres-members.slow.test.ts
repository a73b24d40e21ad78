import { joinCluster } from '@raft/node';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../processes/ports.mjs';
import { runPostgresTool, startService, whyNoService } from '../services/index.mjs';
import { newFolder } from '../vitest/folders.ts';

const missing = await whyNoService('postgres');

test.skipIf(missing)(
  'three members on a PostgreSQL with JIT serve writes through its restart',
  { timeout: 240_000 },
  async () => {
    const server = await startService('postgres');
    onTestFinished(() => server.stop());
    expect(await runPostgresTool('psql', [server.url, '-XAtc', 'SELECT pg_jit_available()'])).toBe('t\n');
    const peers = (await freePorts(3)).map((port, i) => `n${i}=127.0.0.1:${port}`).join();
    const config = { storage: { type: 'postgres', postgres: { dsn: server.url } } } as const;
    const members = await Promise.all(
      ['n0', 'n1', 'n2'].map((id) => joinCluster({ id, peers, dir: newFolder(), config })),
    );
    onTestFinished(async () => void (await Promise.all(members.map(({ stop }) => stop()))), 60_000);
    let written = 0;
    const write = () =>
      Promise.all(members.map(({ kv }) => kv.set(`key-${written}`, written++, { timeoutMs: 120_000 })));

    await write();
    await server.halt();
    await Promise.all([write(), server.start()]);
    for (let round = 0; round < 10; round++) await write();
    for (const { kv } of members) {
      for (let n = 0; n < written; n++) expect(await kv.get(`key-${n}`)).toMatchObject({ value: n });
    }
  },
);
