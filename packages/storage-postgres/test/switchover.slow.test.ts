import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { commitProxy } from './support/commit-proxy.js';
import { operatorOf, text } from './support/operator.js';

const missing = await whyNoService('postgres');
const noPooler = missing ?? (await whyNoService('pgbouncer'));
vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

const patient = { timeoutMs: 120_000 };

/** One address that leads to different servers over time, like a virtual IP. */
async function movingAddress(port: number) {
  const address = { port, connections: 0, dsn: '' };
  const listener = createServer({ noDelay: true }, (client) => {
    address.connections++;
    const server = connect({ port: address.port, host: '127.0.0.1', noDelay: true });
    client.pipe(server).pipe(client);
    client.on('error', () => {}).on('close', () => server.destroy());
    server.on('error', () => {}).on('close', () => client.destroy());
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void listener.close());
  address.dsn = `postgres://postgres@127.0.0.1:${(listener.address() as AddressInfo).port}/postgres`;
  return address;
}

/** Resolves when the store has connected several times more. Rejects if the write fails first. */
async function retries(address: { connections: number }, write: Promise<void>): Promise<void> {
  const before = address.connections;
  await Promise.race([write, expect.poll(() => address.connections).toBeGreaterThan(before + 3)]);
}

describe.skipIf(missing !== undefined)('in a switchover of PostgreSQL', () => {
  let server: Service;
  beforeAll(async () => {
    server = await startService('postgres');
  });
  afterAll(() => server.stop());
  const { ask, openStore, endSession, keysIn } = operatorOf(() => server);
  const batchesIn = (schema: string) => ask(`SELECT batches::int FROM ${schema}.state`);

  async function setReadOnly(value: 'on' | 'off'): Promise<void> {
    await ask(`ALTER SYSTEM SET default_transaction_read_only = ${value}`, 'SELECT pg_reload_conf()');
    await expect.poll(() => ask('SHOW transaction_read_only')).toBe(value);
  }

  async function makeReadOnly(): Promise<void> {
    onTestFinished(() => setReadOnly('off'));
    await setReadOnly('on');
  }

  it('a write waits while the server is read-only and restarts, and is committed once', async () => {
    const address = await movingAddress(server.port);
    const store = await openStore({ dsn: address.dsn, ...patient });
    await store.set(text('a'), text('1'));
    const before = Number(await batchesIn(store.schema));
    await makeReadOnly();
    const write = store.set(text('b'), text('2'));
    await retries(address, write);
    await server.restart();
    await retries(address, write);
    await setReadOnly('off');
    await write;
    expect([await keysIn(store.schema), await batchesIn(store.schema)]).toEqual(['a,b', before + 1]);
  });

  it('a standby that is reached first, and lacks the tables, is not taken for a loss of data', async () => {
    await using standby = await startService('postgres');
    await standby.halt();
    writeFileSync(join(standby.folder, 'data/standby.signal'), '');
    await standby.start();
    const address = await movingAddress(server.port);
    const store = await openStore({ dsn: address.dsn, ...patient });
    await store.set(text('a'), text('1'));
    address.port = standby.port;
    await endSession(store.schema);
    const write = store.set(text('b'), text('2'));
    await retries(address, write);
    address.port = server.port;
    await write;
    expect(await keysIn(store.schema)).toBe('a,b');
  });

  it('a server that stays read-only is named, and the store writes again afterwards', async () => {
    const store = await openStore({ timeoutMs: 2_000 });
    await makeReadOnly();
    await expect(store.set(text('a'), text('1'))).rejects.toMatchObject({
      code: 'RAFT_STORAGE_UNAVAILABLE',
      message: expect.stringMatching(/nothing was written: the server was read-only.*Connect to the primary/),
    });
    await setReadOnly('off');
    await store.set(text('b'), text('2'));
    expect(await keysIn(store.schema)).toBe('b');
  });

  it('an unconfirmed commit stays unknown if only a read-only server responds', async () => {
    using proxy = await commitProxy(server.port);
    const store = await openStore({ dsn: proxy.dsn, timeoutMs: 2_000 });
    // Only new sessions are read-only, so the batch is committed.
    await ask('ALTER ROLE postgres SET default_transaction_read_only = on');
    onTestFinished(
      async () => void (await ask('SET default_transaction_read_only = off', 'ALTER ROLE postgres RESET ALL')),
    );
    proxy.atNextCommit((client) => client.destroy());
    await expect(store.set(text('a'), text('1'))).rejects.toMatchObject({
      code: 'RAFT_STORAGE_FAILED',
      message: expect.stringMatching(/unknown whether the batch was committed: the server was read-only/),
    });
    expect(await keysIn(store.schema)).toBe('a');
  });

  it.skipIf(noPooler !== undefined)('PgBouncer does not keep the store on a read-only session', async () => {
    await ask('CREATE DATABASE pooled');
    const line = `pooled = host=127.0.0.1 port=${server.port} dbname=pooled pool_mode=session\n`;
    const pooler = await startService('pgbouncer', { files: { 'databases.ini': line } });
    // After the store has closed, because PgBouncer waits for its clients.
    onTestFinished(() => pooler.stop());
    const address = await movingAddress(pooler.port);
    const store = await openStore({ dsn: address.dsn.replace(/postgres$/, 'pooled'), timeoutMs: 20_000 });
    // A session keeps this setting for as long as it lives.
    await ask(
      'ALTER DATABASE pooled SET default_transaction_read_only = on',
      "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE datname = 'pooled'",
    );
    const write = store.set(text('a'), text('1'));
    await retries(address, write);
    await ask('ALTER DATABASE pooled RESET ALL');
    await write;
    expect(await store.get(text('a'))).toEqual(Buffer.from('1'));
  });
});
