import { describe } from 'node:test';
import { nodeTestRunner, type TestRunner } from '../storage/runner.js';

/** A check that a run leaves out. */
export interface LeftOut {
  readonly check: string;
  /** How to turn it on. */
  readonly remedy: string;
  /** Whether a later call in the test file can still add it. */
  readonly canFollow?: boolean;
}

/** The title of the group that lists them. */
const leftOutTitle = 'not covered by this run';

/** Lists the checks as skipped tests, which every runner reports. */
export function reportLeftOut(runner: TestRunner, list: () => readonly LeftOut[]): void {
  if (list().length === 0) return;
  const skip = (checks: readonly LeftOut[]): void => {
    // A runner that is written in JavaScript may lack `skip`.
    for (const { check, remedy } of checks) runner.it.skip?.(`${check} (skipped: ${remedy})`, async () => {});
  };
  // Node defines a group at once. Wait for the rest of the test file, which may add some of the checks.
  if (runner === nodeTestRunner) return void describe(leftOutTitle, () => Promise.resolve().then(() => skip(list())));
  let isDeferred = false;
  runner.describe(leftOutTitle, () => {
    const open = (): readonly LeftOut[] => list().filter(({ canFollow }) => canFollow);
    if (isDeferred || open().length === 0) return skip(list());
    // Jest and Mocha cannot wait, so only a running test knows what the rest of the file has added.
    skip(list().filter(({ canFollow }) => !canFollow));
    runner.it('a process warning names any further check that is left out', async () => {
      for (const { check, remedy } of open()) process.emitWarning(`"${check}" is not covered: ${remedy}`);
    });
  });
  isDeferred = true;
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
