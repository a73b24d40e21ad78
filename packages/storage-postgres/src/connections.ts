import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { RaftError } from '@raft/core';
import { Connection } from './connection.js';
import { isConnectionProblem, ServerAway, SessionInDoubt } from './errors.js';
import type { StoreContext } from './schema.js';

const reconnectEveryMs = 100;

/** One connection at a time, and the next one when it is lost. */
export class Connections {
  /** Batches that the store knows to be committed. A new connection to a server that has fewer is rejected. */
  batches: number;
  readonly #context: StoreContext;
  /** Under which the server knows the store that these belong to. */
  readonly #id: string;
  #current: Connection;
  /** Why the schema could not be used again. Final: the server that showed it may not be the one that answers next. */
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
   * Runs a task, and again with the next connection when its own is lost. Throws `ServerAway` when none can be had for too
   * long, and what the task throws otherwise.
   */
  async run<T>(task: (connection: Connection) => Promise<T>): Promise<T> {
    const { settings, errors } = this.#context;
    let giveUpAt = Number.POSITIVE_INFINITY;
    for (;;) {
      try {
        return await task(await this.#working());
      } catch (error) {
        if (!isConnectionProblem(error)) throw error;
        this.#current.abandon();
        if (giveUpAt === Number.POSITIVE_INFINITY) {
          giveUpAt = Date.now() + settings.timeoutMs;
          errors.warn(settings.logger, 'the connection to the server is lost; connecting again', error);
        }
        if (Date.now() >= giveUpAt) throw new ServerAway(error);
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
      // Whatever a server has against a new session while it comes back, it may not have for long.
      throw this.#failure ?? new SessionInDoubt(error);
    }
  }
}
