import { nodeTestRunner, type TestRunner } from '../storage/runner.js';
import { commandCases } from './command-cases.js';
import { malformedCases } from './malformed-cases.js';
import { persistenceCases } from './persistence.js';
import { withRecordedSteps } from './recorded-steps.js';
import { Samples } from './samples.js';
import { snapshotCases } from './snapshot-cases.js';
import { atLatestEdition, type StateMachineSubject } from './subject.js';
import { textCases } from './text-cases.js';

const timeoutMs = 60_000;

/**
 * Defines the conformance tests for a `StateMachine`. The same commands give the same results and state, and a result
 * never changes afterwards. A malformed command is rejected. A snapshot holds the complete state, with
 * `concurrentSnapshot` that at the time of the call, and `restore` replaces the state by it, however it is split into chunks.
 * The digest follows the state. With `reopen`, it also checks
 * `lastApplied`, `resultAt` and `persistThrough`.
 */
export function stateMachineConformance<C, R, Q, A>(
  subject: StateMachineSubject<C, R, Q, A>,
  runner: TestRunner = nodeTestRunner,
): void {
  const { describe } = runner;
  const samples = new Samples(
    Object.assign(Object.create(subject), { create: withRecordedSteps(atLatestEdition(() => subject.create())) }),
  );
  describe('state machine', () => {
    const cases = {
      ...commandCases(samples),
      ...malformedCases(samples),
      ...snapshotCases(samples),
      ...textCases(samples),
      ...persistenceCases(subject, (seed) => samples.commands(seed)),
    };
    for (const [name, run] of Object.entries(cases)) runner.it(name, run, timeoutMs);
  });
}
