import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { RaftError } from '@raft/core';
import { Connection } from './connection.js';
import { isConnectionProblem, isReadOnly, ServerUnavailable, SessionInDoubt } from './errors.js';
import type { StoreContext } from './schema.js';

const reconnectEveryMs = 100;

/** Holds one connection at a time, and reconnects when it is lost. */
export class Connections {
  /** Batches that the store knows to be committed. A new connection to a server that has fewer is rejected. */
  batches: number;
  readonly #context: StoreContext;
  /** The store's id, as recorded on the server. */
  readonly #id: string;
  #current: Connection;
  /** Why the schema became unusable. Permanent, because the next connection may reach a different server. */
  #failure: RaftError | undefined;

  private constructor(first: Connection, id: string, context: StoreContext) {
    this.#current = first;
    this.batches = first.batches;
    this.#id = id;
    this.#context = context;
  }

  static async open(context: StoreContext): Promise<Connections> {
    const id = randomUUID();
    const first = await Connection.open(context, { id, batches: undefined });
    return new Connections(first, id, context);
  }

  get current(): Connection {
    return this.#current;
  }

  /**
   * Runs a task, and retries it on a new connection if its own is lost or has become read-only, as in a switchover. Throws
   * `ServerUnavailable` if reconnecting times out; otherwise rethrows the task's error.
   */
  async run<T>(task: (connection: Connection) => Promise<T>): Promise<T> {
    const { settings, errors } = this.#context;
    let giveUpAt = Number.POSITIVE_INFINITY;
    for (;;) {
      try {
        return await task(await this.#working());
      } catch (error) {
        if (!isConnectionProblem(error) && !isReadOnly(error)) throw error;
        this.#current.abandon();
        if (giveUpAt === Number.POSITIVE_INFINITY) {
          giveUpAt = Date.now() + settings.timeoutMs;
          const problem = isReadOnly(error) ? 'the server is read-only' : 'the connection to the server is lost';
          errors.warn(settings.logger, `${problem}; connecting again`, error);
        }
        if (Date.now() >= giveUpAt) throw new ServerUnavailable(error);
      }
      await sleep(reconnectEveryMs);
    }
  }

  async #working(): Promise<Connection> {
    if (this.#failure !== undefined) throw this.#failure;
    if (!this.#current.isLost) return this.#current;
    try {
      this.#current = await Connection.open(this.#context, { id: this.#id, batches: this.batches });
      return this.#current;
    } catch (error) {
      if (error instanceof RaftError) this.#failure = error;
      // A recovering server may reject a new session only temporarily.
      throw this.#failure ?? new SessionInDoubt(error);
    }
  }
}
