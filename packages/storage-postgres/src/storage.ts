import { BaseStorage, type MaintainedStorage } from '@raft/core/storage';
import { newClient } from './client.js';
import { PostgresEngine } from './engine.js';
import { diagnose, PostgresErrors } from './errors.js';
import { type PostgresSettings, type PostgresStorageOptions, settingsFrom } from './options.js';
import { Statements } from './statements.js';

/** A `Storage` in a PostgreSQL schema, with maintenance operations. */
export interface PostgresStorage extends MaintainedStorage {
  readonly schema: string;
}

class PostgresStore extends BaseStorage<PostgresEngine> implements PostgresStorage {
  readonly #settings: PostgresSettings;

  constructor(settings: PostgresSettings) {
    const { sync, logger, schema } = settings;
    const { host, port, database = '' } = newClient(settings);
    const place = `${host}:${port}/${database} ${schema}`;
    super({ errors: new PostgresErrors({ store: 'PostgreSQL storage', place, diagnose }), sync, logger });
    this.#settings = settings;
  }

  get schema(): string {
    return this.#settings.schema;
  }

  openDamaged(): Promise<void> {
    return this.openSessionWith(async () => this.sessionOverEngine(await this.openEngine(true)));
  }

  acceptLoss(): Promise<void> {
    return this.whileOpen((session) => session.write((engine) => engine.acceptLoss()));
  }

  protected openEngine(allowsLoss = false): Promise<PostgresEngine> {
    const settings = this.#settings;
    return PostgresEngine.open({ settings, errors: this.errors, sql: new Statements(settings), allowsLoss });
  }
}

/**
 * A store in one schema of a PostgreSQL database. The schema is created by `open`, locked while it is open, and holds one
 * node's records.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`, with every problem of the options.
 */
export function postgresStorage(options: PostgresStorageOptions): PostgresStorage {
  return new PostgresStore(settingsFrom(options));
}
