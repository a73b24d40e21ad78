import type { NodeContext } from '../context/context.js';

/** An answer counts for this many of the longest election timeouts. A cluster that exists repeats it much sooner. */
const lastsTimeouts = 5;

/** The last answer to a request that is repeated. It expires, so that `why()` does not quote a cluster that has gone. */
export class RecentAnswer {
  /** Also after it has expired. */
  last: string | null = null;
  #receivedAt = Number.NEGATIVE_INFINITY;

  constructor(private readonly context: Pick<NodeContext, 'clock' | 'options'>) {}

  get current(): string | null {
    const { clock, options } = this.context;
    return clock.now() - this.#receivedAt < lastsTimeouts * options.electionTimeoutMaxMs ? this.last : null;
  }

  set(answer: string | null): void {
    this.last = answer;
    this.#receivedAt = this.context.clock.now();
  }
}
