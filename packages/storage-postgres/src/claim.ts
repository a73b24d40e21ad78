import type { Client } from 'pg';
import { oneValue } from './client.js';
import type { StoreContext } from './schema.js';

/** A store that connects to its schema. */
export interface Claimant {
  /** A unique id of the store. */
  readonly id: string;
  /** The number of batches known to be committed; `undefined` at the first connection. */
  readonly batches: number | undefined;
}

/**
 * Makes a store the schema's owner, and returns the schema's batch count. This is a write, so it also forces earlier
 * commits to disk before they are read.
 */
export async function claimSchema(
  client: Client,
  { id, batches: known }: Claimant,
  context: StoreContext,
): Promise<number> {
  const { state } = context.sql.names;
  if (known === undefined) await rejectRecordedLoss(client, context);
  else await detectLoss(client, known, context);
  const condition = known === undefined ? '' : 'WHERE owner = $1';
  const batches = await oneValue(client, `UPDATE ${state} SET owner = $1 ${condition} RETURNING batches`, id);
  if (batches !== undefined) return Number(batches);
  const message =
    'another store has opened the schema since this one did, or the server was restored from a backup. Give each node a schema of its own';
  throw context.errors.make('RAFT_STORAGE_FAILED', message);
}

/**
 * Only a running store can detect that the server lost batches. It records the loss, so that a restart does not hide
 * it.
 */
async function detectLoss(client: Client, known: number, { sql, errors }: StoreContext): Promise<void> {
  const found = Number((await oneValue(client, `SELECT batches FROM ${sql.names.state}`)) ?? 0);
  if (found >= known) return;
  await client.query(`BEGIN; SET LOCAL synchronous_commit = on;
    CREATE TABLE IF NOT EXISTS ${sql.names.lostWrites} AS SELECT ${found}::bigint AS found, ${known}::bigint AS expected; COMMIT`);
  const message = `the server has lost committed batches: ${found} are there instead of ${known}. It may have failed over to a lagging standby, or been restored from a backup. Check the server, then restart the node`;
  throw errors.make('RAFT_STORAGE_FAILED', message);
}

async function rejectRecordedLoss(client: Client, { sql, errors, allowsLoss }: StoreContext): Promise<void> {
  if (allowsLoss || (await oneValue(client, 'SELECT to_regclass($1)', sql.names.lostWrites)) === null) return;
  const message =
    'the server lost committed batches while the store was last open. Connect to a server that has them, or let the node repair its log from the other members';
  throw errors.make('RAFT_STORAGE_CORRUPT', message, { details: { lostWrites: true } });
}
