import { execFileSync } from 'node:child_process';
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { MemoryNetwork, memoryTransport, RaftNode } from '@raft/core';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { runPostgresTool, type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { type CommitFault, commitProxy, serverError } from './support/commit-proxy.js';
import { operatorOf, text } from './support/operator.js';

const missing = await whyNoService('postgres');
const noPooler = missing ?? (await whyNoService('pgbouncer'));
vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

const failure = (code: string, message: RegExp) => ({ code, message: expect.stringMatching(message) });
const panic = serverError('PANIC', '58030');

describe.skipIf(missing !== undefined)('with a real PostgreSQL', () => {
  let server: Service;
  beforeAll(async () => {
    server = await startService('postgres');
  });
  afterAll(() => server.stop());
  const { ask, newStore, openStore, endSession, keysIn } = operatorOf(() => server);

  describe('a commit that is not confirmed', () => {
    it.each<[string, CommitFault]>([
      ['a PANIC', panic],
      ['a PANIC for a full disk, in another language', serverError('PANIK', '53100')],
      ['a FATAL error', serverError('FATAL', 'XX000')],
      ['a lost connection', (client) => client.destroy()],
      ['silence', () => {}],
    ])('after %s is found in the next session, and the next batch is written too', async (what, fault) => {
      using proxy = await commitProxy(server.port);
      const store = await openStore({ dsn: proxy.dsn, ...(what === 'silence' && { timeoutMs: 2_000 }) });
      proxy.atNextCommit(fault);
      await store.set(text('a'), text('1'));
      expect(proxy.isArmed).toBe(false);
      await store.set(text('b'), text('2'));
      expect(await keysIn(store.schema)).toBe('a,b');
      expect(await ask(`SELECT batches FROM ${store.schema}.state`)).toBe('2');
    });

    it('has an unknown outcome while the server stays down, and stops all writes', async () => {
      using proxy = await commitProxy(server.port);
      const store = await openStore({ dsn: proxy.dsn, timeoutMs: 1_000 });
      proxy.atNextCommit(panic);
      proxy.refuse();
      const unknown = failure('RAFT_STORAGE_FAILED', /unknown whether the batch was committed/);
      await expect(store.set(text('a'), text('1'))).rejects.toMatchObject(unknown);
      await expect(store.set(text('b'), text('2'))).rejects.toMatchObject({ code: 'RAFT_STORAGE_FAILED' });
      expect(await keysIn(store.schema)).toBe('a');
    });

    it.each([
      ['an error', "RAISE 'not now'"],
      ['the end of its session', 'PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(10)'],
    ])('is written again if %s has prevented it', async (_, action) => {
      const store = await openStore();
      const { schema } = store;
      await ask(
        `CREATE SEQUENCE ${schema}.commits`,
        `CREATE FUNCTION ${schema}.fail() RETURNS trigger LANGUAGE plpgsql AS
          $$ BEGIN IF nextval('${schema}.commits') = 1 THEN ${action}; END IF; RETURN NULL; END $$`,
        `CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON ${schema}.kv INITIALLY DEFERRED
          FOR EACH ROW EXECUTE FUNCTION ${schema}.fail()`,
      );
      await store.set(text('a'), text('1'));
      expect(await keysIn(schema)).toBe('a');
      expect(await ask(`SELECT last_value FROM ${schema}.commits`)).toBe('2');
    });

    it("in a node's health check loses no command that is acknowledged later", async () => {
      using proxy = await commitProxy(server.port);
      const newNode = (applied: string[]) =>
        new RaftNode<string>({
          nodeId: 'a',
          peers: [{ id: 'a', address: 'memory', port: 1 }],
          stateMachine: {
            apply: ({ command }) => void applied.push(command),
            async *snapshot() {
              yield text(JSON.stringify(applied));
            },
            restore: () => Promise.reject(new Error('no snapshot is taken')),
          },
          storage: newStore({ dsn: proxy.dsn, schema: 'node_a' }),
          transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
        });
      await using node = newNode([]);
      await node.start();
      await node.apply('before');
      proxy.atNextCommit(panic);
      await node.healthCheck();
      await vi.waitUntil(() => !proxy.isArmed, { timeout: 60_000 });
      await node.apply('after');
      // A graceful stop would take a snapshot, which would hide a gap in the log.
      await node.stop({ graceful: false });
      const applied: string[] = [];
      await using restarted = newNode(applied);
      await restarted.start();
      await restarted.barrier();
      expect(applied).toEqual(['before', 'after']);
    });
  });

  describe('a cancelled wait for the synchronous standby', () => {
    const cancel = "SELECT count(pg_cancel_backend(pid)) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
    const cancelWait = () => vi.waitUntil(async () => (await ask(cancel)) !== '0', { timeout: 60_000 });
    const nameStandby = (name: string) =>
      ask(`ALTER SYSTEM SET synchronous_standby_names = '${name}'`, 'SELECT pg_reload_conf()');
    /** Makes commits wait for a standby that is away. */
    async function loseStandby(): Promise<void> {
      onTestFinished(async () => void (await nameStandby('')));
      await nameStandby('away');
      await server.halt();
      await server.start();
    }

    it('does not confirm a new session, also if the role hides warnings', async () => {
      await ask('CREATE ROLE quiet LOGIN SUPERUSER', 'ALTER ROLE quiet SET client_min_messages = error');
      const store = await openStore({ dsn: server.url.replace('postgres@', 'quiet@') });
      await loseStandby();
      const isWaiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
      const settled = vi.fn();
      const written = store.set(text('a'), text('1')).finally(settled);
      await cancelWait();
      await vi.waitUntil(async () => (await ask(isWaiting)) === '1', { timeout: 60_000 });
      expect(settled).not.toHaveBeenCalled();
      await nameStandby('');
      await written;
      expect(await ask(`SELECT batches FROM ${store.schema}.state`)).toBe('1');
    });

    it('leaves the outcome of a batch unknown', async () => {
      const store = await openStore({ timeoutMs: 3_000 });
      onTestFinished(async () => void (await nameStandby('')));
      await nameStandby('away');
      // The setting takes effect a moment later, and batches succeed until then.
      let isCancelled = false;
      const writing = (async () => {
        while (!isCancelled) await store.set(text('a'), text('1'));
      })();
      const rejected = expect(writing).rejects.toMatchObject(failure('RAFT_STORAGE_FAILED', /unknown whether/));
      const waits = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
      await vi.waitUntil(async () => (await ask(waits)) === '1', { timeout: 60_000 });
      isCancelled = true;
      await cancelWait();
      await rejected;
    });
  });

  describe('a server that goes back in time while the store is open', () => {
    const lost = failure('RAFT_STORAGE_FAILED', /lost committed batches: 1 are there instead of 2/);

    it('is detected, and the store opens only for repair until the loss is accepted', async () => {
      const store = await openStore();
      await store.set(text('a'), text('1'));
      const data = join(server.folder, 'data');
      const copy = join(server.folder, 'copy');
      await server.halt();
      execFileSync('cp', ['-a', data, copy]);
      await server.start();
      await store.set(text('b'), text('2'));
      await server.halt();
      renameSync(data, `${data}-later`);
      renameSync(copy, data);
      await server.start();
      await expect(store.set(text('c'), text('3'))).rejects.toMatchObject(lost);
      await store.close();

      const damaged = { code: 'RAFT_STORAGE_CORRUPT', details: { lostWrites: true } };
      await expect(store.open()).rejects.toMatchObject(damaged);
      await store.openDamaged!();
      expect(await keysIn(store.schema)).toBe('a');
      await store.close();
      await expect(store.open()).rejects.toMatchObject(damaged);
      await store.openDamaged!();
      await store.acceptLoss!();
      await store.close();
      await store.open();
      await store.set(text('c'), text('3'));
      expect(await keysIn(store.schema)).toBe('a,c');
    });

    it.each(['read', 'write'])('by a dump restored under its session is noticed by the next %s', async (next) => {
      const store = await openStore();
      await store.set(text('a'), text('1'));
      const dump = join(server.folder, `${store.schema}.sql`);
      await runPostgresTool('pg_dump', [server.url, '--clean', '-n', store.schema, '-f', dump]);
      await store.set(text('b'), text('2'));
      await runPostgresTool('psql', [server.url, '-Xv', 'ON_ERROR_STOP=1', '-f', dump]);
      await expect(next === 'read' ? store.get(text('b')) : store.set(text('c'), text('3'))).rejects.toMatchObject(
        lost,
      );
      expect(await keysIn(store.schema)).toBe('a');
    });

    it('to before the schema existed gets no new, empty one', async () => {
      const store = await openStore();
      await ask(`DROP SCHEMA ${store.schema} CASCADE`);
      await endSession(store.schema);
      await expect(store.get(text('a'))).rejects.toMatchObject(failure('RAFT_STORAGE_FAILED', /tables .* are gone/));
      expect(await ask(`SELECT to_regnamespace('${store.schema}')`)).toBeNull();
    });
  });

  describe('a server that would lose commits', () => {
    it.each(['fsync', 'full_page_writes'])(
      'because %s is turned off under an open store gets no batch',
      async (name) => {
        const store = await openStore();
        await store.set(text('a'), text('1'));
        const reload = async (statement: string, value: string): Promise<void> => {
          await ask(statement, 'SELECT pg_reload_conf()');
          await vi.waitUntil(async () => (await ask(`SHOW ${name}`)) === value, { timeout: 60_000 });
        };
        onTestFinished(() => reload(`ALTER SYSTEM RESET ${name}`, 'on'));
        await reload(`ALTER SYSTEM SET ${name} = off`, 'off');
        await expect(store.set(text('b'), text('2'))).rejects.toThrow(`${name} = off`);
        expect(await keysIn(store.schema)).toBe('a');
      },
    );

    it('because synchronous_commit is off for the role commits synchronously for the store', async () => {
      await ask('CREATE ROLE hasty LOGIN SUPERUSER', 'ALTER ROLE hasty SET synchronous_commit = off');
      const store = await openStore({ dsn: server.url.replace('postgres@', 'hasty@') });
      await ask(`ALTER TABLE ${store.schema}.kv ADD mode text DEFAULT current_setting('synchronous_commit')`);
      await store.set(text('a'), text('1'));
      expect(await ask(`SELECT mode FROM ${store.schema}.kv`)).toBe('on');
    });

    it.each(['kv', 'state'])('because the table %s is unlogged is rejected', async (table) => {
      const store = await openStore();
      await ask(`ALTER TABLE ${store.schema}.${table} SET UNLOGGED`);
      await endSession(store.schema);
      const unlogged = failure('RAFT_INVALID_CONFIG', new RegExp(`${table} SET LOGGED`));
      await expect(store.get(text('a'))).rejects.toMatchObject(unlogged);
      await store.close();
      await expect(store.open()).rejects.toMatchObject(unlogged);
    });
  });

  it("the driver's global settings and the role's format of bytes do not affect a store", async () => {
    await ask('CREATE ROLE escaping LOGIN SUPERUSER', 'ALTER ROLE escaping SET bytea_output = escape');
    const { BYTEA, INT4, INT8, TEXT } = pg.types.builtins;
    for (const type of [BYTEA, INT4, INT8, TEXT]) {
      const original = pg.types.getTypeParser(type);
      onTestFinished(() => pg.types.setTypeParser(type, original));
      pg.types.setTypeParser(type, (value) => ({ value }));
    }
    onTestFinished(() => void Object.assign(pg.defaults, { binary: false }));
    pg.defaults.binary = true;
    const store = await openStore({ dsn: server.url.replace('postgres@', 'escaping@') });
    const bytes = Buffer.from([0, 92, 200, 255]);
    await store.set(bytes, bytes);
    await store.close();
    await store.open();
    expect(await store.getRange(Buffer.of(0), Buffer.of(1))).toEqual([{ key: bytes, value: bytes }]);
  });

  describe.skipIf(noPooler !== undefined)('behind PgBouncer', () => {
    let pooler: Service;
    const pools = {
      transaction: 'pool_mode=transaction',
      statement: 'pool_mode=statement',
      transaction_of_one: 'pool_mode=transaction pool_size=1',
      session: 'pool_mode=session',
    };
    beforeAll(async () => {
      const lines = Object.entries(pools).map(
        ([name, options]) => `${name} = host=127.0.0.1 port=${server.port} dbname=postgres ${options}\n`,
      );
      pooler = await startService('pgbouncer', { files: { 'databases.ini': lines.join('') } });
    });
    afterAll(() => pooler.stop());

    it.each(['transaction', 'statement', 'transaction_of_one'])(
      'stores are rejected before they lock or write anything: %s',
      async (pool) => {
        const stores = [1, 2, 3].map(() => newStore({ dsn: `${pooler.url}/${pool}` }));
        const rejected = { reason: failure('RAFT_INVALID_CONFIG', /shares sessions/) };
        expect(await Promise.allSettled(stores.slice(0, 1).map((store) => store.open()))).toMatchObject([rejected]);
        expect(await Promise.allSettled(stores.map((store) => store.open()))).toMatchObject(stores.map(() => rejected));
        for (const { schema } of stores) expect(await ask(`SELECT to_regnamespace('${schema}')`)).toBeNull();
        expect(await ask("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'")).toBe('0');
      },
    );

    it('stores that open at the same time are all rejected, each time', async () => {
      for (let round = 0; round < 100; round++) {
        const opened = [1, 2, 3].map(() => newStore({ dsn: `${pooler.url}/transaction` }).open());
        await Promise.all(opened.map((one) => expect(one).rejects.toThrow(/shares sessions/)));
      }
    });

    it('the lock of a store that falls silent is released, and that of an idle one is kept', async () => {
      const dsn = `${pooler.url}/session`;
      const sessionOf = (schema: string) =>
        ask(`SELECT pid FROM pg_stat_activity JOIN pg_locks USING (pid)
          WHERE application_name = 'raft ${schema}' AND locktype = 'advisory'`);
      const idle = await openStore({ dsn });
      const session = await sessionOf(idle.schema);
      expect(session).toBeDefined();
      // Without its pings, the connection stays open and silent, as after a power cut.
      vi.useFakeTimers({ toFake: ['setInterval'] });
      const silent = await openStore({ dsn }).finally(() => vi.useRealTimers());
      await silent.set(text('a'), text('1'));

      await vi.waitUntil(async () => (await sessionOf(silent.schema)) === undefined, {
        timeout: 60_000,
        interval: 500,
      });
      expect(await sessionOf(idle.schema)).toBe(session);
      // A process that was only paused goes on.
      await silent.set(text('b'), text('2'));
      expect(await keysIn(silent.schema)).toBe('a,b');
    });

    it('in session mode, each store keeps to its schema and excludes others from it', async () => {
      const dsn = `${pooler.url}/session`;
      const one = await openStore({ dsn });
      const two = await openStore({ dsn });
      await two.set(text('two'), text('2'));
      await one.set(text('one'), text('1'));
      expect([await keysIn(one.schema), await keysIn(two.schema)]).toEqual(['one', 'two']);
      await expect(newStore({ schema: one.schema, lockTimeoutMs: 100 }).open()).rejects.toThrow(/in use/);
    });
  });
});
