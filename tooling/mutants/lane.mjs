import { runPool } from '../../packages/testing/dist/simulator/pool.js';

/**
 * `invariant`: what the run broke; null when nothing. `at`: when, in virtual milliseconds.
 *
 * @typedef {{ seed: number, invariant: string | null, at: number }} Outcome
 * @typedef {import('../../packages/testing/dist/simulator/pool.js').WorkOrder} WorkOrder
 * @typedef {Generator<WorkOrder, void, Outcome>} Program
 */

/** Virtual milliseconds with faults in a whole run. */
export const wholeRunMs = 600_000;

/**
 * Runs a sequence of seeds in one process, because starting a process takes longer than most runs.
 * @param {Program} program
 */
export async function runLane(program) {
  /** @type {Outcome | undefined} */
  let outcome;
  await runPool({
    workers: 1,
    // A seed takes some seconds of computing.
    longestRunMs: 45_000,
    next: () => {
      const { done, value } = outcome === undefined ? program.next() : program.next(outcome);
      return done === true ? undefined : /** @type {WorkOrder} */ (value);
    },
    onReport: ({ seed, violation }) => {
      // An error in the simulator itself is not a kill.
      const counts = violation !== null && violation.invariant !== 'simulator';
      outcome = { seed, invariant: counts ? violation.invariant : null, at: violation?.at ?? wholeRunMs };
    },
    onEndless: ({ seed }) => {
      outcome = { seed, invariant: 'every run ends', at: wholeRunMs };
    },
  });
}
