import type { StoreErrors } from '@raft/core/storage';
import type { Client } from 'pg';
import { oneValue } from './client.js';
import { isConnectionProblem, ReadOnlySession } from './errors.js';
import type { PostgresSettings } from './options.js';
import { limitIdleTime } from './pooler.js';
import { durabilitySettings, type Query, type Statements } from './statements.js';

/** What all connections of an open store share. */
export interface StoreContext {
  readonly settings: PostgresSettings;
  readonly errors: StoreErrors;
  readonly sql: Statements;
  /** Opens a schema in which a loss of batches is recorded. */
  readonly allowsLoss: boolean;
}

/** Disables role or database timeouts that would end an idle session. */
const liftTimeouts = `SELECT set_config(name, '0', false) FROM pg_settings
  WHERE name IN ('statement_timeout', 'idle_session_timeout', 'idle_in_transaction_session_timeout', 'transaction_timeout')`;

/**
 * A client that loses power does not close its connection. With these settings the server notices within about ten
 * seconds and releases the lock. Not every server version has all of them.
 */
const enableKeepAlive = `SELECT set_config(name, value, false)
  FROM (VALUES ('tcp_keepalives_idle', '5'), ('tcp_keepalives_interval', '2'), ('tcp_keepalives_count', '3'),
    ('tcp_user_timeout', '10000')) AS wanted (name, value)
  WHERE name IN (SELECT name FROM pg_settings)`;

/** The store decodes only hex, and must see the warning of a commit that no standby has confirmed. */
const fixOutput = 'SET bytea_output = hex; SET client_min_messages = warning';

/**
 * Must come before the other checks, which a lagging standby could fail for good. A read-only session is left inside its
 * transaction, so that PgBouncer closes it instead of handing it to the next attempt.
 */
async function requireWritable(client: Client): Promise<void> {
  await client.query('BEGIN');
  if ((await oneValue(client, 'SHOW transaction_read_only')) === 'on') throw new ReadOnlySession();
  await client.query('ROLLBACK');
}

/** Takes the schema lock. The server releases it when the session ends. */
async function lock(client: Client, { schema, lockTimeoutMs, timeoutMs }: PostgresSettings): Promise<void> {
  await client.query(`SET lock_timeout = ${Math.max(1, lockTimeoutMs)}`);
  const request: Query = {
    text: 'SELECT pg_advisory_lock(hashtextextended($1, 0))',
    values: [`@raft/storage-postgres ${schema}`],
    // Let the server's lock timeout fire first.
    query_timeout: lockTimeoutMs + timeoutMs,
  };
  await client.query(request);
  await client.query('SET lock_timeout = 0');
}

/** Makes every commit wait for the server's disk, and rejects server settings that prevent it. */
async function requireSync(client: Client, errors: StoreErrors): Promise<void> {
  await client.query('SET synchronous_commit = on');
  for (const setting of durabilitySettings) {
    const value = await oneValue(client, 'SELECT current_setting($1)', setting);
    if (value === 'on') continue;
    const message = `the server has ${setting} = ${String(value)}: a power cut loses acknowledged writes. Turn it on`;
    throw errors.make('RAFT_INVALID_CONFIG', message);
  }
}

/** Creates the schema and its tables. Rejects a schema that holds other tables. */
async function create(client: Client, { sql, errors }: StoreContext): Promise<void> {
  const { schema } = sql.names;
  // CREATE SCHEMA IF NOT EXISTS needs the right to create one, also when it exists.
  if ((await oneValue(client, 'SELECT to_regnamespace($1)', schema)) === null) {
    await client.query(`CREATE SCHEMA ${schema}`);
  }
  const others = await oneValue(client, 'SELECT count(*) FROM pg_class WHERE relnamespace = $1::regnamespace', schema);
  if (others !== '0') throw errors.foreign('the schema has tables of another application');
  await client.query(`BEGIN; ${sql.createTables} COMMIT`);
}

/** The server empties an unlogged table when it recovers from a crash, and does not replicate it. */
async function requireLogged(client: Client, { sql, errors }: StoreContext): Promise<void> {
  const query = `SELECT oid::regclass::text FROM pg_class WHERE oid IN (to_regclass($1), to_regclass($2)) AND relpersistence <> 'p'`;
  const table = await oneValue(client, query, sql.names.kv, sql.names.state);
  if (table === undefined) return;
  const message = `the table ${String(table)} is unlogged: a crash of the server empties it. Run ALTER TABLE ${String(table)} SET LOGGED`;
  throw errors.make('RAFT_INVALID_CONFIG', message);
}

/** Longer than the second after which autovacuum gives up its lock. A dump keeps its lock until it ends. */
const alterTimeoutMs = 2_000;

/** The store also works without the key, so a role that may not add it, or a running dump, only causes a warning. */
async function addMissingKey(client: Client, { sql, errors, settings }: StoreContext): Promise<void> {
  const key = 'SELECT 1 FROM pg_index WHERE indrelid = $1::regclass AND indisprimary';
  if ((await oneValue(client, key, sql.names.state)) !== undefined) return;
  const waitMs = Math.min(alterTimeoutMs, Math.floor(settings.timeoutMs / 2));
  try {
    await client.query(`SET LOCAL lock_timeout = ${waitMs}; ${sql.addKey}`);
  } catch (error) {
    if (isConnectionProblem(error)) throw error;
    const message = `the table state has no primary key, so a dump slows writes down and a publication stops them. As its owner, run ${sql.addKey}`;
    errors.warn(settings.logger, message, error);
  }
}

/** Prepares a new session to use the schema. `isReconnect`: the store is reconnecting after a lost session. */
export async function prepareSchema(
  client: Client,
  context: StoreContext,
  { isReconnect, isPooled }: { readonly isReconnect: boolean; readonly isPooled: boolean },
): Promise<void> {
  const { settings, errors, sql } = context;
  await client.query(liftTimeouts);
  await client.query(enableKeepAlive);
  if (isPooled) await limitIdleTime(client, settings);
  await client.query(fixOutput);
  await requireWritable(client);
  await lock(client, settings);
  if (settings.sync) await requireSync(client, errors);
  else await client.query('SET synchronous_commit = off');
  if ((await oneValue(client, 'SELECT to_regclass($1)', sql.names.state)) === null) {
    const message =
      'the tables of the store are gone: the server was replaced or restored from a backup. Check the server';
    if (isReconnect) throw errors.make('RAFT_STORAGE_FAILED', message);
    await create(client, context);
  }
  if (settings.sync || isReconnect) await requireLogged(client, context);
  // Planner statistics mislead for a log that grows at one end and shrinks at the other, so always use the index.
  // A scan that cannot be avoided then gets a huge cost, for which the JIT would compile the statement at every call.
  await client.query('SET enable_seqscan = off; SET jit = off');
  const format = await oneValue(client, `SELECT format FROM ${sql.names.state}`);
  if (format === undefined) throw errors.corrupt('the table state has lost its row');
  if (format !== '1') throw errors.tooNew(Number(format));
  // Writes wait for a reconnect, so it must not wait for a dump's lock.
  if (!isReconnect) await addMissingKey(client, context);
}
