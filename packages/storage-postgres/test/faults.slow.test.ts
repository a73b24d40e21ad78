import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TlsCredentials } from '@raft/core';
import { createAuthority, issueCertificate } from '@raft/security';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { operatorOf, text } from './support/operator.js';

const missing = await whyNoService('postgres');
const patienceMs = 180_000;

const all = [text(''), text('~')] as const;

describe.skipIf(missing !== undefined)('postgresStorage', () => {
  let server: Service;
  let credentials: TlsCredentials;
  beforeAll(async () => {
    credentials = await issueCertificate({ nodeId: 'db', hosts: ['127.0.0.1'], authority: await createAuthority() });
    server = await startService('postgres', {
      args: () => ['-c', 'ssl=on', '-c', 'ssl_cert_file=../db.crt', '-c', 'ssl_key_file=../db.key'],
      files: {
        'db.crt': credentials.cert,
        'db.key': credentials.key,
        'data/pg_hba.conf':
          'hostssl all guarded all scram-sha-256\nhost all guarded all reject\nhost all all all trust\n',
      },
    });
    await ask("CREATE ROLE guarded LOGIN SUPERUSER PASSWORD 'secret'");
  }, patienceMs);
  afterAll(() => server.stop(), patienceMs);

  const { ask, newStore, openStore, endSession, keysIn } = operatorOf(() => server);

  it(
    'finds out whether a batch was written, even if the server has no free session at first',
    async () => {
      await ask(
        'CREATE ROLE worker LOGIN',
        `GRANT CREATE ON DATABASE ${new URL(server.url).pathname.slice(1)} TO worker`,
      );
      const dsn = new URL(server.url);
      dsn.username = 'worker';
      const store = await openStore({ dsn: dsn.href });
      await store.set(text('a'), text('1'), { sync: true });
      await ask('ALTER ROLE worker CONNECTION LIMIT 0');
      await endSession(store.schema);
      const written = store.set(text('b'), text('2'), { sync: true });
      await sleep(500);
      await ask('ALTER ROLE worker CONNECTION LIMIT -1');
      await written;
      await store.set(text('c'), text('3'), { sync: true });
      expect((await store.getRange(...all)).map(({ key }) => Buffer.from(key).toString())).toEqual(['a', 'b', 'c']);
    },
    patienceMs,
  );

  it(
    'loses no batch, and commits none twice, while the server is killed again and again',
    async () => {
      const store = await openStore({ timeoutMs: patienceMs, lockTimeoutMs: patienceMs });
      let written = 0;
      let isOver = false;
      const writer = (async () => {
        while (!isOver) {
          await store.set(text(`k${String(written).padStart(6, '0')}`), text('1'), { sync: true });
          written++;
        }
      })();
      for (let kill = 0; kill < 3; kill++) {
        const before = written;
        while (written < before + 5) await sleep(5);
        await server.kill();
        await server.start();
      }
      isOver = true;
      await writer;
      expect(await store.getRange(...all)).toHaveLength(written);
      expect(await ask(`SELECT batches FROM ${store.schema}.state`)).toBe(String(written));
    },
    patienceMs,
  );

  it(
    'waits lockTimeoutMs for the lock, then reports that the schema is in use',
    async () => {
      const schema = 's_locked';
      const other = new pg.Client(server.url);
      await other.connect();
      await other.query('SELECT pg_advisory_lock(hashtextextended($1, 0))', [`@raft/storage-postgres ${schema}`]);
      const store = newStore({ schema, timeoutMs: patienceMs, lockTimeoutMs: 500 });
      await expect(store.open()).rejects.toThrow(/in use/);
      await other.end();
      await openStore({ schema, lockTimeoutMs: patienceMs });
    },
    patienceMs,
  );

  it(
    'reconnects when an idle connection has ended',
    async () => {
      const store = await openStore({ lockTimeoutMs: patienceMs });
      await store.set(text('a'), text('1'));
      await endSession(store.schema);
      await store.set(text('b'), text('2'), { sync: true });
      await endSession(store.schema);
      expect(await store.getRange(...all)).toHaveLength(2);
    },
    patienceMs,
  );

  it(
    'gives up on an unresponsive server after timeoutMs, then rejects writes',
    async () => {
      const store = newStore({ timeoutMs: 500 });
      // A busy machine may take longer than that to connect.
      while ((await Promise.allSettled([store.open()]))[0].status === 'rejected');
      // Another session locks the table, so the batch gets no response.
      const blocker = new pg.Client(server.url);
      await blocker.connect();
      await blocker.query(`BEGIN; LOCK TABLE ${store.schema}.kv`);
      await expect(store.set(text('b'), text('2'))).rejects.toMatchObject({ code: 'RAFT_STORAGE_FAILED' });
      await blocker.end();
      await expect(store.set(text('c'), text('3'))).rejects.toMatchObject({ code: 'RAFT_STORAGE_FAILED' });
      await store.close();
    },
    patienceMs,
  );

  it(
    'stops writing when another store has had the schema while its connection was lost',
    async () => {
      const store = await openStore({ lockTimeoutMs: patienceMs });
      await store.set(text('a'), text('1'));
      await ask(`UPDATE ${store.schema}.state SET owner = gen_random_uuid(), batches = batches + 1`);
      await endSession(store.schema);
      await expect(store.set(text('b'), text('2'))).rejects.toThrow('another store has opened the schema');
    },
    patienceMs,
  );

  it(
    'stops writing when the server has lost what it had committed',
    async () => {
      const store = await openStore({ lockTimeoutMs: patienceMs });
      for (const key of ['a', 'b']) await store.set(text(key), text('1'));
      await ask(`UPDATE ${store.schema}.state SET batches = 0`);
      await endSession(store.schema);
      await expect(store.set(text('c'), text('3'))).rejects.toThrow('0 are there instead of 2');
    },
    patienceMs,
  );

  it(
    'reports a batch that the server rejects, and keeps working',
    async () => {
      const store = await openStore();
      await ask(`ALTER TABLE ${store.schema}.kv ADD CHECK (length(value) < 10)`);
      await expect(store.set(text('a'), new Uint8Array(10))).rejects.toMatchObject({
        code: 'RAFT_STORAGE_UNAVAILABLE',
      });
      await store.set(text('b'), text('2'));
      expect(await store.getRange(...all)).toHaveLength(1);
    },
    patienceMs,
  );

  it(
    'reads nothing from a server that has lost batches, such as a promoted standby',
    async () => {
      const schema = 's_lost';
      const store = await openStore({ schema });
      await store.set(text('a'), text('1'), { sync: true });
      await ask(`UPDATE ${schema}.state SET batches = batches - 1`);
      await endSession(schema);
      const lost = { code: 'RAFT_STORAGE_FAILED', message: expect.stringContaining('has lost committed batches') };
      await expect(store.get(text('a'))).rejects.toMatchObject(lost);
      await expect(store.getRange(...all)).rejects.toMatchObject(lost);
    },
    patienceMs,
  );

  it(
    'rejects a server that does not sync',
    async () => {
      await ask('ALTER SYSTEM SET fsync = off', 'SELECT pg_reload_conf()');
      onTestFinished(async () => void (await ask('ALTER SYSTEM RESET fsync', 'SELECT pg_reload_conf()')));
      while ((await ask('SHOW fsync')) !== 'off') await sleep(20);
      await expect(newStore().open()).rejects.toThrow(/fsync = off/);
      const careless = await openStore({ sync: false });
      await careless.set(text('a'), text('1'), { sync: true });
    },
    patienceMs,
  );

  it(
    "rejects a schema with another application's tables, and leaves it unchanged",
    async () => {
      await ask('CREATE SCHEMA theirs', 'CREATE TABLE theirs.orders (id int)');
      await expect(newStore({ schema: 'theirs' }).open()).rejects.toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
      expect(await ask("SELECT count(*) FROM pg_tables WHERE schemaname = 'theirs'")).toBe('1');
    },
    patienceMs,
  );

  it(
    'connects by TLS, and verifies the server',
    async () => {
      const dsn = server.url.replace('postgres@', 'guarded:secret@');
      const store = await openStore({ dsn, tls: { ca: credentials.ca } });
      await store.set(text('a'), text('1'), { sync: true });
      await expect(newStore({ dsn, tls: {} }).open()).rejects.toThrow(/certificate.*\)\. Check the DSN.*sslrootcert/);
      await expect(newStore({ dsn }).open()).rejects.toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
    },
    patienceMs,
  );

  it.each([
    'sslmode=require',
    'sslmode=verify-full',
    'sslmode=disable',
    'sslmode=no-verify',
    'ssl=0',
    'sslmode=require&uselibpqcompat=true',
  ])(
    'uses the option tls when the DSN has %s',
    async (parameters) => {
      // This role can connect by TLS only.
      const dsn = `${server.url.replace('postgres@', 'guarded:secret@')}?${parameters}`;
      await openStore({ dsn, tls: { ca: credentials.ca } });
      await expect(newStore({ dsn, tls: {} }).open()).rejects.toThrow(/certificate/);
    },
    patienceMs,
  );

  it(
    'takes the CA from the DSN when the option tls has none',
    async () => {
      const file = join(server.folder, 'authority.crt');
      writeFileSync(file, credentials.ca);
      const dsn = `${server.url.replace('postgres@', 'guarded:secret@')}?sslmode=verify-full&sslrootcert=${file}`;
      await openStore({ dsn });
      await openStore({ dsn, tls: { minVersion: 'TLSv1.3' } });
      const checkServerIdentity = (): Error => new Error('not this server');
      await expect(newStore({ dsn, tls: { checkServerIdentity } }).open()).rejects.toThrow('not this server');
    },
    patienceMs,
  );

  it(
    'opens a schema that its role owns, and says what a role without one needs',
    async () => {
      const schema = 'Node "1".$1';
      await ask('CREATE ROLE modest LOGIN', `CREATE SCHEMA ${pg.escapeIdentifier(schema)} AUTHORIZATION modest`);
      const dsn = server.url.replace('postgres@', 'modest@');
      const store = await openStore({ dsn, schema });
      await store.set(text('a'), text('1'));
      await store.compact();
      expect(await keysIn(schema)).toBe('a');
      await expect(newStore({ dsn }).open()).rejects.toThrow(/Create the schema with AUTHORIZATION/);
    },
    patienceMs,
  );

  it(
    'says what is wrong with the DSN, without the password',
    async () => {
      const dsn = server.url.replace('postgres@', 'guarded:wrong-password@');
      const refused = newStore({ dsn, tls: { ca: credentials.ca } }).open();
      await expect(refused).rejects.toThrow(/password authentication failed/);
      await expect(refused).rejects.not.toThrow(/wrong-password/);
      await expect(newStore({ dsn: server.url.replace(/postgres$/, 'absent') }).open()).rejects.toThrow(
        /does not exist/,
      );
      await expect(newStore({ dsn: 'postgres://nobody@127.0.0.1:1/none' }).open()).rejects.toMatchObject({
        code: 'RAFT_STORAGE_UNAVAILABLE',
        retryable: true,
      });
    },
    patienceMs,
  );
});
