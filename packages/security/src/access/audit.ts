import { type Clock, type LoggerLike, RaftError, type RaftErrorCode } from '@raft/core';

/** One line of the audit log, as plain data. */
export interface AuditRecord {
  /** Milliseconds since 1970. */
  readonly time: number;
  /** The name of the token or certificate; `null` when none was accepted. */
  readonly who: string | null;
  /** What was asked for. */
  readonly what: string;
  /** The caller's address. */
  readonly from: string;
  /** `ok`, or the code of the error. */
  readonly result: 'ok' | RaftErrorCode;
}

export interface AuditOptions {
  readonly listener: ((record: AuditRecord) => void) | undefined;
  readonly logger: LoggerLike;
  readonly clock: Pick<Clock, 'wallNow'>;
}

/** Hands out what was done, and what was refused. */
export class Audit {
  readonly #options: AuditOptions;

  constructor(options: AuditOptions) {
    this.#options = options;
  }

  /** `error`: why it failed or was refused; `undefined` when it was done. */
  record(entry: Omit<AuditRecord, 'time' | 'result'>, error?: unknown): void {
    const { listener, logger, clock } = this.#options;
    const result = error === undefined ? 'ok' : RaftError.from(error).code;
    const record: AuditRecord = { time: clock.wallNow(), ...entry, result };
    logger.info({ audit: record }, `audit: ${entry.who ?? 'somebody'} at ${entry.from}: ${entry.what}: ${result}`);
    try {
      listener?.(record);
    } catch (thrown) {
      // What was done is done: its caller must not be told otherwise.
      logger.error({ err: thrown, audit: record }, 'the listener to audit records has failed');
    }
  }
}
