import { stateMachineConformance, type TestRunner } from '../../src/state-machine/index.js';
import { type Tally, tallyWorkload } from './tally.js';

/** Runs the kit by itself and gives the names of the tests that failed. */
export async function failures(create: () => Tally): Promise<string[]> {
  const cases: { name: string; run: () => Promise<void> }[] = [];
  const add = (name: string, run: () => Promise<void>): unknown => cases.push({ name, run });
  const runner: TestRunner = { describe: (_, define) => define(), it: Object.assign(add, { skip: add }) };
  stateMachineConformance({ create, ...tallyWorkload }, runner);
  const failed: string[] = [];
  for (const { name, run } of cases) await run().catch(() => failed.push(name));
  return failed;
}
