import { Socket } from 'node:net';
import pg, { type Client, type CustomTypesConfig } from 'pg';
import { targetOf } from './dsn.js';
import type { PostgresSettings } from './options.js';

/** `bytea` as a `Buffer`, and all else as text. The driver's own parsers are global, so the application may replace them. */
const types = {
  getTypeParser: (type: number) =>
    type === pg.types.builtins.BYTEA ? (hex: string) => Buffer.from(hex.slice(2), 'hex') : (text: string) => text,
} as CustomTypesConfig;

/** An unconnected client, on a socket that the caller can destroy. */
export function newClient({ dsn, tls, schema, timeoutMs }: PostgresSettings, socket = new Socket()): Client {
  const client = new pg.Client({
    ...targetOf(dsn, tls),
    stream: () => socket,
    application_name: `raft ${schema}`,
    connectionTimeoutMillis: timeoutMs,
    // A query timeout closes the connection and fails every pending query.
    query_timeout: timeoutMs,
    keepAlive: true,
    // Send a batch's statements together, in one round trip.
    pipeline: true,
    types,
  });
  // No option overrides `pg.defaults.binary`.
  Object.assign(client, { binary: false });
  client.on('error', () => {
    // Connection errors surface in the pending query, or else in the next one.
  });
  return client;
}

/** The one value of a query's one row. */
export async function oneValue(client: Client, text: string, ...values: unknown[]): Promise<unknown> {
  const { rows } = await client.query<Record<string, unknown>>(text, values);
  return Object.values(rows[0] ?? {})[0];
}
