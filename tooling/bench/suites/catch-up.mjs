import { measureCatchUp } from '../distance/catch-up.mjs';
import { runAtDistance } from '../distance/setup.mjs';

/** For the list of suites and the report. */
export const about = "The catch-up of `round-trips` alone: its time, and that of the leader's writes meanwhile.";

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  return runAtDistance(context, [measureCatchUp]);
}
