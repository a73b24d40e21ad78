import { RaftError } from '@raft/core';
import type { Connection } from './connection.js';

/** The shape of a result of `@nestjs/terminus`. */
export type RaftHealthResult = Record<string, { status: 'up' | 'down'; message?: string }>;

/** For a readiness check. Restarting an instance does not bring a quorum back, so it does not suit a liveness check. */
export class RaftHealthIndicator {
  readonly #connection: Connection;

  /** @internal */
  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** Up if a linearizable read succeeds within `timeoutMs` (default 2,000) and the application is not shutting down. */
  async check(key = 'raft', options?: { readonly timeoutMs?: number }): Promise<RaftHealthResult> {
    if (this.#connection.isShuttingDown) {
      return { [key]: { status: 'down', message: 'the application is shutting down' } };
    }
    try {
      await this.#connection.kv.revision({ ...options, timeoutMs: options?.timeoutMs ?? 2_000 });
      return { [key]: { status: 'up' } };
    } catch (error) {
      return { [key]: { status: 'down', message: RaftError.from(error).message } };
    }
  }
}
