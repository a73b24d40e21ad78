import type { ServedNode } from '@raft/base';
import { RaftError } from '@raft/base';

/** Longer than an election or a burst of writes delays a read. */
const readWithinMs = 3_000;
/** Shorter than the timeout of a probe, which is 1 s by default in Kubernetes. */
const answerWithinMs = 500;
const unconfirmed = 'no read has completed since this node found its leader';

/**
 * Finds out whether a node can serve a linearizable read. Probes need no credentials, so they share one read at a time.
 * While that is slow, they get the outcome of the previous one.
 */
export class ReadCheck {
  readonly #node: ServedNode;
  #failure: string | null = unconfirmed;
  #pending: Promise<void> | undefined;

  constructor(node: ServedNode) {
    this.#node = node;
  }

  /** Why reads fail; null if they succeed. */
  async failure(): Promise<string | null> {
    this.#pending ??= new Promise((resolve) => {
      const timer = setTimeout(resolve, answerWithinMs);
      void this.#read().then((failure) => {
        this.#failure = failure;
        this.#pending = undefined;
        clearTimeout(timer);
        resolve();
      });
    });
    await this.#pending;
    return this.#failure;
  }

  /** Forgets the previous outcome: a node without a leader may be falling behind. */
  reset(): void {
    this.#failure = unconfirmed;
  }

  async #read(): Promise<string | null> {
    const deadline = performance.now() + readWithinMs;
    try {
      // Not `catchUp`, which counts in the metrics of reads, and appends to the log if `enableReadIndex` is off.
      const index = await this.#node.readIndex({ timeoutMs: readWithinMs });
      await this.#node.waitFor(index, { timeoutMs: Math.max(1, Math.ceil(deadline - performance.now())) });
      return null;
    } catch (error) {
      return `a read did not succeed within ${readWithinMs} ms: ${RaftError.from(error).message}`;
    }
  }
}
