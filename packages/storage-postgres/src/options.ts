import type { ConnectionOptions } from 'node:tls';
import { type LoggerLike, silentLogger } from '@raft/core';
import { between, checkOptions, isBoolean, isLogger, type OptionRule, withDefaults } from '@raft/core/storage';
import { isDsn, tlsProblem } from './dsn.js';

/** Options of `postgresStorage`. Invalid values throw `RAFT_INVALID_CONFIG`, which lists every problem. */
export interface PostgresStorageOptions {
  /**
   * Where the database is: `postgres://user:password@host:5432/database`. Required; one host. A pooler that shares
   * sessions, such as PgBouncer in transaction mode, is rejected by `open`. A parameter that the driver would ignore is an error.
   */
  readonly dsn: string;
  /** The schema that holds this node's records, and nothing else. Created when it is missing. Required; 1 to 63 bytes. */
  readonly schema: string;
  /**
   * Encrypts the connection: options of `tls.connect`, such as `{ ca }`, and `{ cert, key }` for a client certificate.
   * It overrides the DSN's `sslmode`. Default: what `sslmode` or `PGSSLMODE` says; without those, `verify-full`
   * unless the server is on loopback or a socket.
   */
  readonly tls?: ConnectionOptions;
  /**
   * `false`: never wait for the disk, even for a write with `sync`. A power cut then loses acknowledged writes, which
   * breaks Raft's guarantees. Every `open` logs a warning. Default `true`.
   */
  readonly sync?: boolean;
  /**
   * Timeout in milliseconds for a query, and then again for reconnecting, before an operation fails. Default 30,000;
   * 100 to 3,600,000.
   */
  readonly timeoutMs?: number;
  /**
   * Milliseconds that `open` waits for the schema lock, because the server takes a while to notice that the previous
   * owner died. Default 15,000; 0 to 3,600,000.
   */
  readonly lockTimeoutMs?: number;
  /** Receives the warning about `sync: false`, and messages about lost and restored connections. Default: silent. */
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
  const dsn: OptionRule = (value) => isDsn(value) ?? tlsProblem(String(value), options.tls !== undefined);
  checkOptions('postgresStorage', options, { rules: { dsn, ...rules }, required });
  return withDefaults(options, defaults);
}
