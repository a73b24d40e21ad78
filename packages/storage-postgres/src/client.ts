import { Socket } from 'node:net';
import pg, { type Client } from 'pg';
import { targetOf } from './dsn.js';
import type { PostgresSettings } from './options.js';

/** A client that is not connected yet, over a socket that its owner can end. */
export function newClient({ dsn, tls, schema, timeoutMs }: PostgresSettings, socket = new Socket()): Client {
  const client = new pg.Client({
    ...targetOf(dsn, tls),
    stream: () => socket,
    application_name: `raft ${schema}`,
    connectionTimeoutMillis: timeoutMs,
    // An answer that does not come ends the connection, and with it every query that waits.
    query_timeout: timeoutMs,
    keepAlive: true,
    // The statements of a batch are sent together: one way there and back instead of one for each.
    pipeline: true,
  });
  client.on('error', () => {
    // What it does to queries shows there, and without one at the next.
  });
  return client;
}

/** The one value of a query's one row. */
export async function oneValue(client: Client, text: string, ...values: unknown[]): Promise<unknown> {
  const { rows } = await client.query<Record<string, unknown>>(text, values);
  return Object.values(rows[0] ?? {})[0];
}
