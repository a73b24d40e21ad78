import { type BatchOp, RaftError, type RangeOptions } from '@raft/core';
import type { KeyRange, StorageEngine, StoredRecord, StoreErrors } from '@raft/core/storage';
import { claimName, planSql } from '@raft/core/storage';
import type { QueryConfig } from 'pg';
import { newClient } from './client.js';
import type { Connection, Row } from './connection.js';
import { Connections } from './connections.js';
import {
  BatchRolledBack,
  batchRefused,
  connectFailed,
  outcomeUnknown,
  ServerUnavailable,
  unreachable,
} from './errors.js';
import type { StoreContext } from './schema.js';
import type { Statements } from './statements.js';

/** `bigint` arrives as text, and `bytea` as `Buffer`; no column is ever null. */
const recordOf = ({ key, value, sum }: Row): StoredRecord => ({ key, value, sum: Number(sum) }) as StoredRecord;

/** Drops puts that a later put in the same run overwrites, because a statement may not touch a row twice. */
function withoutOverwritten(ops: readonly BatchOp[]): BatchOp[] {
  const later = new Set<string>();
  const kept: BatchOp[] = [];
  for (const op of ops.toReversed()) {
    if (op.type !== 'set') later.clear();
    else {
      const key = Buffer.from(op.key.buffer, op.key.byteOffset, op.key.length).toString('latin1');
      if (later.has(key)) continue;
      later.add(key);
    }
    kept.push(op);
  }
  return kept.reverse();
}

/** The storage engine on a PostgreSQL schema, which it owns. */
export class PostgresEngine implements StorageEngine {
  readonly #errors: StoreErrors;
  readonly #connections: Connections;
  readonly #release: () => void;
  readonly #sql: Statements;

  private constructor(connections: Connections, { errors, sql }: StoreContext, release: () => void) {
    this.#connections = connections;
    this.#errors = errors;
    this.#sql = sql;
    this.#release = release;
  }

  static async open(context: StoreContext): Promise<PostgresEngine> {
    const { settings, errors } = context;
    const { host, port, database } = newClient(settings);
    // The schema lock would detect this too, but only after its timeout.
    const release = claimName(`${host}:${port}/${database} ${settings.schema}`, errors);
    try {
      return new PostgresEngine(await Connections.open(context), context, release);
    } catch (error) {
      release();
      throw connectFailed(error, errors);
    }
  }

  async get(key: Uint8Array): Promise<StoredRecord | undefined> {
    const [row] = await this.#read(this.#sql.get(key));
    return row && recordOf(row);
  }

  async getRange({ start, end }: KeyRange, { limit, reverse = false }: RangeOptions): Promise<StoredRecord[]> {
    const rows = await this.#read((reverse ? this.#sql.descending : this.#sql.ascending)(start, end, limit ?? null));
    return rows.map(recordOf);
  }

  /**
   * Syncs every batch, even when not requested: the server could lose an unsynced batch while this process keeps
   * running and relies on it.
   */
  async write(ops: readonly BatchOp[]): Promise<void> {
    const number = this.#connections.batches + 1;
    const steps = planSql(withoutOverwritten(ops));
    let isUnknown = false;
    try {
      await this.#connections.run(async (connection) => {
        // The previous attempt at this batch committed, and only the response was lost.
        if (isUnknown && connection.batches === number) return;
        if (connection.batches !== number - 1) {
          const message = `the schema has ${connection.batches} batches instead of ${number - 1}: something else writes to it. Give each node a schema of its own`;
          throw this.#errors.make('RAFT_STORAGE_FAILED', message);
        }
        isUnknown = true;
        await connection.commit(steps).catch((error: unknown) => {
          if (error instanceof BatchRolledBack) isUnknown = false;
          throw error;
        });
      });
    } catch (error) {
      if (error instanceof BatchRolledBack) throw batchRefused(error.cause, this.#errors);
      if (error instanceof RaftError) throw error;
      throw isUnknown ? outcomeUnknown(error, this.#errors) : unreachable(error, this.#errors);
    }
    this.#connections.batches = number;
  }

  compact(): Promise<void> {
    return this.#maintain((connection) => connection.vacuum());
  }

  /** Removes the record of lost batches. */
  acceptLoss(): Promise<void> {
    return this.#maintain((connection) =>
      connection.query({ text: `DROP TABLE IF EXISTS ${this.#sql.names.lostWrites}` }),
    );
  }

  async close(): Promise<void> {
    try {
      await this.#connections.current.close();
    } finally {
      this.#release();
    }
  }

  async #read(query: QueryConfig): Promise<readonly Row[]> {
    try {
      return await this.#connections.run((connection) => connection.read(query));
    } catch (error) {
      throw error instanceof ServerUnavailable ? unreachable(error, this.#errors) : error;
    }
  }

  /** Runs a task that changes no record, and can be repeated. */
  async #maintain(task: (connection: Connection) => Promise<unknown>): Promise<void> {
    try {
      await this.#connections.run(task);
    } catch (error) {
      throw error instanceof ServerUnavailable ? unreachable(error, this.#errors) : batchRefused(error, this.#errors);
    }
  }
}
