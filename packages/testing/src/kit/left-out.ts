import { describe } from 'node:test';
import { nodeTestRunner, type TestRunner } from '../storage/runner.js';

/** A check that a run leaves out. */
export interface LeftOut {
  readonly check: string;
  /** How to turn it on. */
  readonly remedy: string;
}

/** The title of the group that lists them. */
const leftOutTitle = 'not covered by this run';

/** Lists the checks as skipped tests, which every runner reports. */
export function reportLeftOut(runner: TestRunner, list: () => readonly LeftOut[]): void {
  if (list().length === 0) return;
  const define = (): void => {
    // A runner that is written in JavaScript may lack `skip`.
    for (const { check, remedy } of list()) runner.it.skip?.(`${check} (skipped: ${remedy})`, async () => {});
  };
  // Node defines a group at once. Wait for the rest of the test file, which may add some of the checks.
  if (runner === nodeTestRunner) void describe(leftOutTitle, () => Promise.resolve().then(define));
  else runner.describe(leftOutTitle, define);
}

/** A runner that omits the list, for a run whose gaps other runs cover. */
export function withoutLeftOut(runner: TestRunner): TestRunner {
  return {
    it: runner.it,
    describe(title, define) {
      if (title !== leftOutTitle) runner.describe(title, define);
    },
  };
}
