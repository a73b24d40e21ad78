import { createHash } from 'node:crypto';
import type { SqlStep } from '@raft/core/storage';
import pg, { type QueryConfig } from 'pg';
import type { PostgresSettings } from './options.js';

export interface Query extends QueryConfig {
  /** Milliseconds until the connection is given up; overrides `timeoutMs`. Known to the library, not to its types. */
  readonly query_timeout?: number;
}

/** A prepared statement, parsed once per connection. */
type Prepared = (...values: unknown[]) => QueryConfig;

/** Server settings without which a commit may not survive a power cut. */
export const durabilitySettings = ['synchronous_commit', 'fsync', 'full_page_writes'] as const;

const columns = 'key, sum, value';
const range = 'key >= $1 AND key < $2';

/** The statements of one store. Tables and prepared statements are named with its schema, so none can reach another's. */
export class Statements {
  /** The quoted names of the schema and its tables. */
  readonly names: Readonly<Record<'schema' | 'kv' | 'state' | 'lostWrites', string>>;
  readonly get: Prepared;
  readonly ascending: Prepared;
  readonly descending: Prepared;
  /** Returns a row if the schema has this owner and this number of batches. */
  readonly verify: Prepared;
  /**
   * Counts a batch; takes the owner, the number of batches before it, and the session's process id. If one of them differs,
   * or the server has stopped syncing, it divides by zero, so that the transaction is rolled back.
   */
  readonly count: Prepared;
  readonly #prefix: string;
  readonly #deletes: Readonly<Record<'delete' | 'deleteRange', Prepared>>;
  readonly #upserts: Prepared[] = [];

  constructor({ schema: name, sync }: PostgresSettings) {
    const schema = pg.escapeIdentifier(name);
    const kv = `${schema}.kv`;
    const state = `${schema}.state`;
    this.names = { schema, kv, state, lostWrites: `${schema}.lost_writes` };
    this.#prefix = createHash('sha256').update(`${sync} ${name}`).digest('hex').slice(0, 16);
    const select = `SELECT ${columns} FROM ${kv} WHERE`;
    this.get = this.#prepared('get', `${select} key = $1`);
    this.ascending = this.#prepared('ascending', `${select} ${range} ORDER BY key LIMIT $3`);
    this.descending = this.#prepared('descending', `${select} ${range} ORDER BY key DESC LIMIT $3`);
    this.#deletes = {
      delete: this.#prepared('delete', `DELETE FROM ${kv} WHERE key = $1`),
      deleteRange: this.#prepared('deleteRange', `DELETE FROM ${kv} WHERE ${range}`),
    };
    const unchanged = 'owner = $1 AND batches = $2';
    const durable = sync ? durabilitySettings.map((setting) => `current_setting('${setting}') = 'on'`) : [];
    const conditions = [unchanged, 'pg_backend_pid() = $3', ...durable].join(' AND ');
    this.verify = this.#prepared('verify', `SELECT 1 FROM ${state} WHERE ${unchanged}`);
    const update = `UPDATE ${state} SET batches = batches + 1 WHERE ${conditions} RETURNING 1`;
    this.count = this.#prepared('count', `WITH counted AS (${update}) SELECT 1 / count(*) FROM counted`);
  }

  /**
   * `bytea` is ordered by unsigned bytes, whatever the collation. EXTERNAL disables compression, which costs more time
   * than it saves. `state` holds the schema's last owner and a batch count, updated in each batch's transaction. After
   * a lost connection, the count shows whether the last batch committed.
   *
   * `state` has one row, but needs a key: the server refuses to update a published table without one. The key is the
   * count because that differs in every version of the row. While a dump keeps the old versions, the index leads
   * straight to the current one.
   */
  get createTables(): string {
    const { kv, state } = this.names;
    return `
      CREATE TABLE ${kv} (key bytea PRIMARY KEY, sum bigint NOT NULL, value bytea NOT NULL);
      ALTER TABLE ${kv} ALTER COLUMN value SET STORAGE EXTERNAL;
      CREATE TABLE ${state} (format integer NOT NULL, owner uuid, batches bigint PRIMARY KEY);
      INSERT INTO ${state} VALUES (1, NULL, 0);`;
  }

  /** Up to release 0.5.0, `state` was created without its key. */
  get addKey(): string {
    return `ALTER TABLE ${this.names.state} ADD PRIMARY KEY (batches)`;
  }

  /** The statement for one step of a batch. `lastRow` is the `ctid` that an earlier upsert returned. */
  step({ type, rows, params }: SqlStep, lastRow: unknown): QueryConfig {
    if (type !== 'upsert') return this.#deletes[type](...params);
    this.#upserts[rows] ??= this.#upsert(rows);
    return this.#upserts[rows](...params, lastRow);
  }

  /**
   * A node ends nearly every batch by overwriting the same record, the position of its log's end. While a dump keeps the
   * old versions of that row, finding it by its key reads them all. So the statement returns the address of its last
   * record, and the next one tries that address first. If the row there is gone or has another key, the record is
   * upserted like the others. IS NOT DISTINCT FROM keeps the planner from using the index.
   */
  #upsert(rows: number): Prepared {
    const { kv } = this.names;
    const places = Array.from(
      { length: rows },
      (_, row) => `($${3 * row + 1}::bytea,$${3 * row + 2}::bigint,$${3 * row + 3}::bytea)`,
    );
    const [key, sum, value, address] = [-2, -1, 0, 1].map((offset) => `$${3 * rows + offset}`);
    const text = `
      WITH updated AS (
        UPDATE ${kv} SET sum = ${sum}, value = ${value}
        WHERE ctid = ${address} AND key IS NOT DISTINCT FROM ${key} RETURNING ctid
      ), upserted AS (
        INSERT INTO ${kv} (${columns}) SELECT * FROM (VALUES ${places.join(',')}) AS given (${columns})
        WHERE key <> ${key} OR NOT EXISTS (TABLE updated)
        ON CONFLICT (key) DO UPDATE SET sum = excluded.sum, value = excluded.value RETURNING key, ctid
      )
      SELECT ctid FROM updated UNION ALL SELECT ctid FROM upserted WHERE key = ${key}`;
    return this.#prepared(`upsert${rows}`, text);
  }

  #prepared(purpose: string, text: string): Prepared {
    const name = `${this.#prefix} ${purpose}`;
    return (...values) => ({ name, text, values });
  }
}
