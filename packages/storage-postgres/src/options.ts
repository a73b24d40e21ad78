import type { ConnectionOptions } from 'node:tls';
import { type LoggerLike, silentLogger } from '@raft/core';
import { between, checkOptions, isBoolean, isLogger, type OptionRule, withDefaults } from '@raft/core/storage';
import { hasValidTls, isDsn } from './dsn.js';

/** What `postgresStorage` takes. A wrong value throws `RAFT_INVALID_CONFIG`, which lists every problem. */
export interface PostgresStorageOptions {
  /**
   * Where the database is: `postgres://user:password@host:5432/database`. Required; one host. A pooler that shares
   * sessions, such as PgBouncer in transaction mode, is rejected by `open`.
   */
  readonly dsn: string;
  /** The schema that holds this node's records, and nothing else. Created when it is missing. Required; 1 to 63 bytes. */
  readonly schema: string;
  /**
   * Encrypts the connection: options of `tls.connect`, such as `{ ca }`, and `{ cert, key }` for a client certificate.
   * It overrides the DSN's `sslmode`. Default: what the DSN says, or none.
   */
  readonly tls?: ConnectionOptions;
  /**
   * `false`: no write waits for the disk, whatever its own `sync` says. A power cut then loses the last writes that were
   * acknowledged, which Raft does not survive. Warned about at every `open`. Default `true`.
   */
  readonly sync?: boolean;
  /**
   * Milliseconds that the server may be silent, and then away, before an operation fails. Meanwhile the store connects again
   * and again. Default 30,000; 100 to 3,600,000.
   */
  readonly timeoutMs?: number;
  /**
   * Milliseconds that `open` waits for the lock of the schema: the server notices with a delay that the process which had it
   * is dead. Default 15,000; 0 to 3,600,000.
   */
  readonly lockTimeoutMs?: number;
  /** Told about `sync: false`, and when the connection is lost and found. Default: silent. */
  readonly logger?: LoggerLike;
}

/** The options with defaults, checked. */
export type PostgresSettings = Required<Omit<PostgresStorageOptions, 'tls'>> & Pick<PostgresStorageOptions, 'tls'>;

const isSchema: OptionRule = (schema) => {
  const bytes = typeof schema === 'string' ? Buffer.byteLength(schema) : 0;
  return bytes > 0 && bytes < 64 ? undefined : 'must be a name of 1 to 63 bytes';
};

const isTls: OptionRule = (tls) => (typeof tls === 'object' && tls !== null ? undefined : 'must be an object');

const hourMs = 3_600_000;

const rules: Readonly<Record<Exclude<keyof PostgresStorageOptions, 'dsn'>, OptionRule>> = {
  schema: isSchema,
  tls: isTls,
  sync: isBoolean,
  timeoutMs: between(100, hourMs, 'milliseconds'),
  lockTimeoutMs: between(0, hourMs, 'milliseconds'),
  logger: isLogger,
};

const required = { dsn: 'where the database is', schema: 'the name of the schema that belongs to this node' };

const defaults = { sync: true, timeoutMs: 30_000, lockTimeoutMs: 15_000, logger: silentLogger };

/** Checks everything, reports every problem at once, and fills in the defaults. */
export function settingsFrom(options: PostgresStorageOptions): PostgresSettings {
  const dsn: OptionRule = (value) => isDsn(value) ?? (options.tls === undefined ? hasValidTls(value) : undefined);
  checkOptions('postgresStorage', options, { rules: { dsn, ...rules }, required });
  return withDefaults(options, defaults);
}
