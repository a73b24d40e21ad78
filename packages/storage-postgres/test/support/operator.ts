import { randomBytes } from 'node:crypto';
import { type PostgresStorage, type PostgresStorageOptions, postgresStorage } from '@raft/storage-postgres';
import pg from 'pg';
import { onTestFinished } from 'vitest';
import type { Service } from '../../../../tooling/services/index.mjs';

export const text = (content: string): Uint8Array => new TextEncoder().encode(content);

/** Helpers that administer and query a test server. */
export function operatorOf(server: () => Service) {
  /** Runs statements as the superuser, and returns the first value of the last result. */
  async function ask(...queries: string[]): Promise<unknown> {
    const client = new pg.Client(server().url);
    await client.connect();
    try {
      let rows: Record<string, unknown>[] = [];
      for (const query of queries) ({ rows } = await client.query<Record<string, unknown>>(query));
      return Object.values(rows[0] ?? {})[0];
    } finally {
      await client.end();
    }
  }

  const newStore = (options: Partial<PostgresStorageOptions> = {}): PostgresStorage =>
    postgresStorage({ dsn: server().url, schema: `s_${randomBytes(4).toString('hex')}`, ...options });

  async function openStore(options?: Partial<PostgresStorageOptions>): Promise<PostgresStorage> {
    const store = newStore(options);
    await store.open();
    onTestFinished(() => store.close());
    return store;
  }

  const endSession = (schema: string): Promise<unknown> =>
    ask(`SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'raft ${schema}'`);

  /** The keys that the server has in a schema, joined by commas. */
  const keysIn = (schema: string): Promise<unknown> =>
    ask(`SELECT string_agg(encode(key, 'escape'), ',' ORDER BY key) FROM ${pg.escapeIdentifier(schema)}.kv`);

  return { ask, newStore, openStore, endSession, keysIn };
}
