import type { NodeContext } from '../context/context.js';

/** Logs each reason why a node has no cluster once, if it persists for longer than nodes usually need to start. */
export class WaitLog {
  /** When each reason is due to be logged. Two can alternate, such as a refused connection and a timeout. */
  readonly #logAt = new Map<string, number>();

  constructor(private readonly context: Pick<NodeContext, 'replica' | 'options' | 'logger'>) {}

  poll(now: number, why: string | null): void {
    const { replica, options, logger } = this.context;
    if (why === null) this.#logAt.clear();
    else if (!this.#logAt.has(why)) this.#logAt.set(why, now + 2 * options.electionTimeoutMaxMs);
    else if (now >= this.#logAt.get(why)!) {
      this.#logAt.set(why, Number.POSITIVE_INFINITY);
      logger.warn({}, `${replica.id} ${why}`);
    }
  }
}
