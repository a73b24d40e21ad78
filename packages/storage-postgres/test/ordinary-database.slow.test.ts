import { silentLogger } from '@raft/core';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { operatorOf, text } from './support/operator.js';

const missing = await whyNoService('postgres');
vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

describe.skipIf(missing !== undefined)('on a PostgreSQL with its default settings', () => {
  let database: Service;
  const { ask, newStore, openStore, keysIn } = operatorOf(() => database);
  const dsnOf = (role: string): string => database.url.replace('postgres@', `${role}@`);
  beforeAll(async () => {
    database = await startService('postgres');
    await ask('CREATE ROLE writer LOGIN IN ROLE pg_read_all_data, pg_write_all_data');
  });
  afterAll(() => database.stop());

  /** A schema with the record `a`, and with the tables that releases up to 0.5.0 created. */
  async function schemaWithoutKey(): Promise<string> {
    const store = await openStore();
    await store.set(text('a'), text('1'));
    await store.close();
    await ask(`ALTER TABLE ${store.schema}.state DROP CONSTRAINT state_pkey`);
    return store.schema;
  }

  /** Holds a snapshot and a lock until the test ends, as pg_dump does. */
  async function beginDump(schema: string): Promise<void> {
    const dump = new pg.Client(database.url);
    await dump.connect();
    onTestFinished(() => dump.end());
    await dump.query(`BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM ${schema}.state`);
  }

  async function publish(): Promise<void> {
    await ask('CREATE PUBLICATION changes FOR ALL TABLES');
    onTestFinished(async () => void (await ask('DROP PUBLICATION changes')));
  }

  it('no statement is compiled, even if it has to scan a table', async () => {
    expect(await ask('SELECT pg_jit_available()')).toBe(true);
    await ask(
      'CREATE ROLE explained LOGIN IN ROLE writer',
      'ALTER ROLE explained SET session_preload_libraries = auto_explain',
      'ALTER ROLE explained SET auto_explain.log_min_duration = 0',
    );
    const store = await openStore({ schema: await schemaWithoutKey(), dsn: dsnOf('explained') });
    await store.set(text('b'), text('2'));
    await store.get(text('b'));
    expect(database.log()).toContain('Seq Scan on state');
    expect(database.log()).not.toContain('JIT:');
  });

  it('new and earlier schemas take writes under a publication of all tables', async () => {
    const created = await openStore();
    const schema = await schemaWithoutKey();
    await publish();
    for (const store of [created, await openStore({ schema })]) await store.set(text('b'), text('2'));
    expect([await keysIn(created.schema), await keysIn(schema)]).toEqual(['b', 'a,b']);
  });

  it('a write reads about as few pages late in a dump as before it', async () => {
    const store = newStore({ sync: false });
    const sessions = `SELECT count(*) FROM pg_stat_activity WHERE application_name = 'raft ${store.schema}'`;
    const pages = `SELECT sum(heap_blks_hit + heap_blks_read) FROM pg_statio_user_tables WHERE schemaname = '${store.schema}'`;
    let key = 0;
    async function pagesOf(writes: number): Promise<number> {
      const before = Number(await ask(pages));
      await store.open();
      // Like a node's batch: a new record, and one that every batch overwrites.
      for (let i = 0; i < writes; i++) {
        await store.batch([`${key++}`, 'tail'].map((name) => ({ type: 'set', key: text(name), value: text('1') })));
      }
      await store.close();
      // A session reports its counts when it ends.
      await expect.poll(() => ask(sessions), { timeout: 60_000 }).toBe('0');
      return Number(await ask(pages)) - before;
    }
    const alone = await pagesOf(200);
    await beginDump(store.schema);
    await pagesOf(2_000);
    expect(await pagesOf(200)).toBeLessThan(2 * alone);
  });

  it('a record is overwritten after its row has moved, and the row in its place is left alone', async () => {
    const store = await openStore();
    for (const key of ['a', 'b']) await store.set(text(key), text('old'));
    await ask(`INSERT INTO ${store.schema}.kv VALUES ('c', 0, 'other')`);
    await store.delete(text('a'));
    await store.compact();
    await store.set(text('b'), text('new'));
    const values = `SELECT string_agg(encode(value, 'escape'), ',' ORDER BY key) FROM ${store.schema}.kv`;
    expect(await ask(values)).toBe('new,other');
  });

  it.each([
    ['for a role that does not own it', 'writer', '42501'],
    ['during a dump', 'postgres', '55P03'],
  ])('an earlier schema opens %s, with a warning that has the cause', async (_, role, code) => {
    const schema = await schemaWithoutKey();
    const warn = vi.fn();
    await beginDump(schema);
    const store = await openStore({ schema, dsn: dsnOf(role), logger: { ...silentLogger, warn } });
    // A reconnect does not try to add the key again.
    await ask(
      `SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE application_name = 'raft ${schema}'`,
    );
    await store.set(text('b'), text('2'));
    expect(await keysIn(schema)).toBe('a,b');
    const aboutKey = warn.mock.calls.filter(([, message]) => message.includes('ADD PRIMARY KEY'));
    expect(aboutKey).toMatchObject([[{ err: { code } }, expect.any(String)]]);
  });

  it('an error of the database names a step in the database', async () => {
    const schema = await schemaWithoutKey();
    const open = (role: string) => newStore({ schema, dsn: dsnOf(role) }).open();
    await ask(
      'CREATE ROLE reader LOGIN SUPERUSER',
      'ALTER ROLE reader SET default_transaction_read_only = on',
      'CREATE ROLE limited LOGIN CONNECTION LIMIT 0',
    );
    await expect(open('reader')).rejects.toThrow(/read-only transaction. Connect to the primary/);
    await expect(open('reader')).rejects.toMatchObject({ details: { readOnly: true } });
    await expect(open('limited')).rejects.toThrow(/Close other connections/);
    await publish();
    await expect(open('writer')).rejects.toThrow(/have its owner add PRIMARY KEY/);
    const store = await openStore({ schema });
    await ask(`DROP TABLE ${schema}.kv`);
    await expect(store.get(text('a'))).rejects.toThrow(/does not exist. Check the server's log$/);
  });
});
