import { stopwatch } from '@raft/base/internal';

const burst = 6;
const spacingMs = 1_250;
const refillMs = 30_000;

/**
 * Limits the extra connection attempts at one URL. A busy member must accept each of them, even an abandoned one, so
 * without a limit its backlog would stay longer than any client waits.
 */
export class AttemptBudget {
  #left = burst;
  #sinceTakenMs = stopwatch();

  readonly #isSpread: boolean;

  /** `isSpread` spaces the attempts after the first two, so that they last about as long as the client's locks do. */
  constructor(isSpread: boolean) {
    this.#isSpread = isSpread;
  }

  /** False if no attempt is left, or the next is not due. */
  take(): boolean {
    const left = Math.min(burst, this.#left + this.#sinceTakenMs() / refillMs);
    if (left < 1 || (this.#isSpread && left < burst - 1 && this.#sinceTakenMs() < spacingMs)) return false;
    this.#left = left - 1;
    this.#sinceTakenMs = stopwatch();
    return true;
  }
}
