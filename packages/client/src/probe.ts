import type { AttemptBudget } from './attempt-budget.js';
import type { Link } from './link.js';

/** The oldest attempt, which a slow network needs, and the two newest. */
const maxAttempts = 3;

/**
 * The attempts to open a connection to one URL. There can be several, because a load balancer may give one to a member that
 * hangs, and the next to one that responds.
 */
export class Probe {
  readonly #open: () => Link;
  /** Oldest first. */
  #attempts: Link[];

  constructor(open: () => Link) {
    this.#open = open;
    this.#attempts = [open()];
  }

  /** Why no attempt has a response so far. */
  get whyPending(): string | undefined {
    return this.#attempts[0]?.explain('no response');
  }

  /** Adds an attempt if all open ones are silent, and the budget has one left. */
  widen(budget: AttemptBudget): void {
    if (!this.#attempts.every((link) => link.isSilent) || !budget.take()) return;
    if (this.#attempts.length === maxAttempts) this.#attempts.splice(1, 1)[0]?.close();
    this.#attempts.push(this.#open());
  }

  /** Forgets an attempt that has failed. False for the oldest, with which the whole probe fails. */
  outlives(link: Link): boolean {
    if (link === this.#attempts[0]) return false;
    this.#attempts = this.#attempts.filter((other) => other !== link);
    return true;
  }

  close(except?: Link): void {
    for (const link of this.#attempts) if (link !== except) link.close();
  }
}
