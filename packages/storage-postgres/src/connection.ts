import { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { SqlStep } from '@raft/core/storage';
import type { Client, QueryConfig, QueryResult } from 'pg';
import { type Claimant, claimSchema } from './claim.js';
import { newClient } from './client.js';
import { BatchRolledBack, isConnectionProblem, isFailedCount, SessionInDoubt, StandbyUnconfirmed } from './errors.js';
import { ownBackend, pingEveryMs } from './pooler.js';
import { prepareSchema, type StoreContext } from './schema.js';
import type { Query } from './statements.js';

/** A row of a query, by the names of its columns. */
export type Row = Readonly<Record<string, unknown>>;

/** How long a graceful close may take. */
const closeTimeoutMs = 2_000;
const hourMs = 3_600_000;

/** A session on the server, which holds the lock of the schema. */
export class Connection {
  readonly #context: StoreContext;
  readonly #owner: string;
  readonly #client: Client;
  readonly #socket = new Socket();
  #backend = 0;
  #batches = 0;
  /** The address of the last record written. It starts as one that no row has. */
  #lastRow: unknown = '(0,0)';
  #isLost = false;
  #isUnconfirmed = false;
  #pendingQueries = 0;
  #pings: NodeJS.Timeout | undefined;

  private constructor(context: StoreContext, owner: string) {
    this.#context = context;
    this.#owner = owner;
    this.#client = newClient(context.settings, this.#socket);
    this.#client.once('end', () => this.abandon());
    // The commit still succeeds. The warning's code is the generic one, and its text depends on the server's language.
    this.#client.on('notice', ({ routine }) => {
      if (routine === 'SyncRepWaitForLSN') this.#isUnconfirmed = true;
    });
  }

  static async open(context: StoreContext, claimant: Claimant): Promise<Connection> {
    const connection = new Connection(context, claimant.id);
    try {
      await connection.#connect(claimant);
      return connection;
    } catch (error) {
      connection.abandon();
      throw error;
    }
  }

  async #connect(claimant: Claimant): Promise<void> {
    const client = this.#client;
    const context = this.#context;
    await client.connect();
    const { pid, isPooled } = await ownBackend(client, context.settings, context.errors);
    this.#backend = pid;
    await prepareSchema(client, context, { isReconnect: claimant.batches !== undefined, isPooled });
    this.#batches = await claimSchema(client, claimant, context);
    this.#requireConfirmed();
    if (isPooled && !this.#isLost) this.#pings = setInterval(() => this.#ping(), pingEveryMs).unref();
  }

  /** A new session resolves the doubt: its claim is a later commit, which waits for the standby in turn. */
  #requireConfirmed(): void {
    if (this.#isUnconfirmed) throw new StandbyUnconfirmed();
  }

  /** Behind a long query, a ping would time out and end the connection. */
  #ping(): void {
    if (this.#pendingQueries === 0) this.#send({ text: 'SELECT 1' }).catch(() => this.abandon());
  }

  async #send(query: Query): Promise<QueryResult<Row>> {
    this.#pendingQueries++;
    try {
      return await this.#client.query<Row>(query);
    } finally {
      this.#pendingQueries--;
    }
  }

  /** The schema's batch count. */
  get batches(): number {
    return this.#batches;
  }

  /** Whether the connection has ended or was abandoned. */
  get isLost(): boolean {
    return this.#isLost;
  }

  async query(query: Query): Promise<readonly Row[]> {
    const { rows } = await this.#send(query);
    this.#requireConfirmed();
    return rows;
  }

  /** Runs a query, and verifies that the schema was not replaced under this session, as by a restore. */
  async read(query: QueryConfig): Promise<readonly Row[]> {
    const verify = this.#context.sql.verify(this.#owner, this.#batches);
    const [rows, verified] = await Promise.all([this.query(query), this.query(verify)]);
    if (verified.length === 0) throw new SessionInDoubt('the schema has changed under the store');
    return rows;
  }

  /**
   * Commits the steps as the next batch. Throws `BatchRolledBack` if nothing was written for certain. After any
   * other error, only the batch count, read in a new session, shows the outcome.
   */
  async commit(steps: readonly SqlStep[]): Promise<void> {
    const { sql, errors } = this.#context;
    const all = [
      { text: 'BEGIN' },
      ...steps.map((step) => sql.step(step, this.#lastRow)),
      sql.count(this.#owner, this.#batches, this.#backend),
      { text: 'COMMIT' },
    ];
    const results = await Promise.allSettled(all.map((query) => this.#send(query)));
    const begin = results[0];
    const count = results.at(-2);
    const commit = results.at(-1);
    const failure = results.find((result) => result.status === 'rejected');
    if (failure === undefined) {
      this.#requireConfirmed();
      for (const result of results) {
        if (result.status === 'fulfilled') this.#lastRow = result.value.rows[0]?.ctid ?? this.#lastRow;
      }
      this.#batches++;
      return;
    }
    const cause: unknown = failure.reason;
    if (begin === failure && !isConnectionProblem(cause) && results.some(({ status }) => status === 'fulfilled')) {
      // Outside a transaction, each statement has committed by itself.
      throw errors.make(
        'RAFT_STORAGE_FAILED',
        'BEGIN failed, so a part of the batch may be written. Check the server log',
        { cause },
      );
    }
    // The server answers ROLLBACK to the COMMIT of a failed transaction. An error from COMMIT itself proves nothing: after a
    // PANIC, recovery may replay the commit.
    const isRolledBack = commit?.status === 'fulfilled' && commit.value.command === 'ROLLBACK';
    if (isRolledBack && !(failure === count && isFailedCount(cause))) throw new BatchRolledBack(cause);
    throw new SessionInDoubt(cause);
  }

  /** Rewrites the table, with no timeout. */
  async vacuum(): Promise<void> {
    await this.query({ text: `VACUUM FULL ${this.#context.sql.names.kv}`, query_timeout: hourMs });
  }

  abandon(): void {
    this.#isLost = true;
    clearInterval(this.#pings);
    this.#socket.destroy();
  }

  async close(): Promise<void> {
    await Promise.race([this.#closeGracefully(), sleep(closeTimeoutMs, undefined, { ref: false })]);
    this.abandon();
  }

  /** Releases the lock explicitly, so that the next owner need not wait for the server to clean up this session. */
  async #closeGracefully(): Promise<void> {
    try {
      await this.query({ text: 'SELECT pg_advisory_unlock_all()' });
      await this.#client.end();
    } catch {
      // A lost session holds no lock.
    }
  }
}
