/** Prints the slowest files, the failed and the flaky tests of all sets, and then their totals. Exits with 1 when anything failed. */
import { readReport, reportFileOf, slowestFiles, summaryOf, totalsOf } from './lib/test-totals.mjs';

const quick = readReport(reportFileOf('quick'));
const slow = readReport(reportFileOf('slow'));
const report = { ...slow, tests: [...quick.tests, ...slow.tests], errors: [...quick.errors, ...slow.errors] };
const slowest = slowestFiles([quick, slow], 20);
process.stdout.write(`\n=== slowest test files\n${slowest.join('\n')}\n\n=== tests\n${summaryOf(report)}\n`);
process.exitCode = totalsOf(report).failed === 0 ? 0 : 1;
