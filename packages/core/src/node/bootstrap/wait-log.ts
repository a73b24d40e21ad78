import type { NodeContext } from '../context/context.js';

/** Logs each reason why a node has no cluster once, if it persists for longer than nodes usually need to start. */
export class WaitLog {
  #last: { readonly why: string | null; readonly logAt: number } = { why: null, logAt: 0 };

  constructor(private readonly context: Pick<NodeContext, 'replica' | 'options' | 'logger'>) {}

  poll(now: number, why: string | null): void {
    const { replica, options, logger } = this.context;
    if (why !== this.#last.why) this.#last = { why, logAt: now + 2 * options.electionTimeoutMaxMs };
    if (why === null || now < this.#last.logAt) return;
    this.#last = { why, logAt: Number.POSITIVE_INFINITY };
    logger.warn({}, `${replica.id} ${why}`);
  }
}
