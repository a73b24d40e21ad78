import { joinCluster } from '@raft/node';
import { postgresStorage } from '@raft/storage-postgres';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { runPostgresTool, startService, whyNoService } from '../../../../tooling/services/index.mjs';
import { newFolder } from '../../../../tooling/vitest/folders.ts';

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

test.skipIf(missing)('a member outlasts a read-only server, as in a switchover', { timeout: 120_000 }, async () => {
  const server = await startService('postgres');
  onTestFinished(() => server.stop());
  const ask = (query: string) => runPostgresTool('psql', [server.url, '-XAtc', query]);
  const setReadOnly = async (value: string) => {
    await ask(`ALTER SYSTEM SET default_transaction_read_only = ${value}`);
    await ask('SELECT pg_reload_conf()');
    await expect.poll(() => ask('SHOW transaction_read_only')).toBe(`${value}\n`);
  };
  const config = { storage: { type: 'postgres', postgres: { dsn: server.url } } } as const;
  const member = await joinCluster({ dir: newFolder(), config });
  onTestFinished(() => member.stop(), 60_000);

  await setReadOnly('on');
  const write = member.kv.set('during', 1, { timeoutMs: 60_000 });
  await expect.poll(() => server.log()).toContain('in a read-only transaction');
  await setReadOnly('off');
  await write;
  expect(await member.kv.get('during')).toMatchObject({ value: 1 });
});

test.skipIf(missing)(
  'a process that finds the schema locked tries again, and does not queue for it',
  { timeout: 120_000 },
  async () => {
    const server = await startService('postgres');
    onTestFinished(() => server.stop());
    const holder = postgresStorage({ dsn: server.url, schema: 'raft_a' });
    await holder.open();
    const config = { storage: { type: 'postgres', postgres: { dsn: server.url } } } as const;
    const joining = joinCluster({ dir: newFolder(), config });
    // With the store's own 15 s for each try, there would be only two in the time that this waits.
    await expect.poll(() => server.log().split('due to lock timeout').length).toBeGreaterThan(3);
    await holder.close();
    await (await joining).stop();
  },
);
