// Shows that a chaos run notices bugs: each mutant must fail it, with the violation that belongs to the bug.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { jsonOf } from '../../processes/program.mjs';

const lostWrite = /acknowledged writes are lost or changed|not linearizable/;
const cases = [
  {
    mutant: 'entries are applied before they are committed',
    faults: 'no-quorum',
    expected: /acknowledged without a quorum/,
  },
  { mutant: 'an installed snapshot does not reach the state machine', faults: 'churn', expected: lostWrite },
  {
    mutant: 'a call that may still be done is reported as failed',
    faults: 'no-quorum,pause',
    expected: /reported as not applied|not linearizable/,
  },
];

/** @param {{ root: string, log: (line: string) => void }} context */
export async function run({ root, log }) {
  const results = [];
  for (const { mutant, faults, expected } of cases) {
    // A run ends at the first failed audit; the time is only used up when the mutant survives.
    const args = ['--seconds', '60', '--seed', '1', '--faults', faults, '--mutant', mutant, '--json'];
    /** @type {{ violations: string[], records?: string }} */
    const { violations, records } = await jsonOf([join(root, 'tooling/chaos/run.mjs'), ...args]);
    const caughtBy = violations.find((violation) => expected.test(violation))?.split('\n')[0];
    log(`${caughtBy === undefined ? 'SURVIVED' : 'caught'}: ${mutant}`);
    results.push({ mutant, caught: caughtBy !== undefined, ...(caughtBy ? { caughtBy } : { violations, records }) });
    if (caughtBy !== undefined && records !== undefined) rmSync(records, { recursive: true });
  }
  return { passed: results.every(({ caught }) => caught), results };
}
