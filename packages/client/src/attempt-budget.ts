import { stopwatch } from '@raft/wire/client';

const burst = 6;
const refillMs = 30_000;

/**
 * Limits the extra connection attempts at one URL. A busy member must accept each of them, even an abandoned one, so
 * without a limit its backlog would stay longer than any client waits.
 */
export class AttemptBudget {
  #left = burst;
  #sinceTakenMs = stopwatch();

  /** False if no attempt is left. */
  take(): boolean {
    const left = Math.min(burst, this.#left + this.#sinceTakenMs() / refillMs);
    if (left < 1) return false;
    this.#left = left - 1;
    this.#sinceTakenMs = stopwatch();
    return true;
  }
}
