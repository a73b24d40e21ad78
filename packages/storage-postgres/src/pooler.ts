import { Socket } from 'node:net';
import type { StoreErrors } from '@raft/core/storage';
import type { Client } from 'pg';
import { newClient, oneValue } from './client.js';
import type { PostgresSettings } from './options.js';

/** Among other busy clients, a sharing pooler often gives each of two clients its last session again by chance. */
const rounds = 40;
/** A session-mode pooler with no free session makes the probe wait. */
const probeTimeoutMs = 2_000;

const backendOf = async (client: Client): Promise<number> => Number(await oneValue(client, 'SELECT pg_backend_pid()'));

/** Behind a pooler, the server ends a session that is idle for this long. */
const idleLimitMs = 10_000;
/** How often an idle store pings a pooled session. */
export const pingEveryMs = idleLimitMs / 4;

/** A session on the server. */
export interface Backend {
  readonly pid: number;
  readonly isPooled: boolean;
}

/**
 * The server's keep-alives reach only the pooler, which would keep a dead client's session and lock for hours. A large
 * batch may take `timeoutMs` to arrive, and its transaction counts as idle meanwhile. Servers before 14 lack the first setting.
 */
export async function limitIdleTime(client: Client, { timeoutMs }: PostgresSettings): Promise<void> {
  const text = `SELECT set_config(name, value, false)
    FROM (VALUES ('idle_session_timeout', $1), ('idle_in_transaction_session_timeout', $2)) AS wanted (name, value)
    WHERE name IN (SELECT name FROM pg_settings)`;
  await client.query(text, [idleLimitMs, Math.ceil(Math.max(idleLimitMs, timeoutMs))]);
}

/**
 * The client's session on the server. Rejects a pooler that shares sessions between clients, where the
 * schema's lock would exclude nobody. It changes no setting, so a pooled session is left as it was.
 */
export async function ownBackend(client: Client, settings: PostgresSettings, errors: StoreErrors): Promise<Backend> {
  const backend = await backendOf(client);
  // A server announces the process id of the session at startup; a pooler makes one up.
  const isDirect = 'processID' in client && client.processID === backend;
  if (isDirect || !(await isShared(client, backend, settings))) return { pid: backend, isPooled: !isDirect };
  throw errors.make(
    'RAFT_INVALID_CONFIG',
    'the DSN leads to a pooler that shares sessions, such as PgBouncer in transaction mode, so the schema cannot be locked. Connect to the server directly, or use pool_mode = session',
  );
}

/** Whether a second client gets this client's session, or either client gets another than before. */
async function isShared(client: Client, backend: number, settings: PostgresSettings): Promise<boolean> {
  const socket = new Socket();
  const probe = newClient({ ...settings, timeoutMs: Math.min(settings.timeoutMs, probeTimeoutMs) }, socket);
  try {
    await probe.connect();
    const other = await backendOf(probe);
    if (other === backend) return true;
    for (let round = 0; round < rounds; round++) {
      // In random order, because stores that start together would take turns in step.
      const [asker, expected] = Math.random() < 0.5 ? [client, backend] : [probe, other];
      if ((await backendOf(asker)) !== expected) return true;
    }
    return false;
  } catch {
    // No second session is available, which would not happen with a sharing pooler. Every batch also checks its
    // session.
    return false;
  } finally {
    socket.destroy();
  }
}
