/** Prints the failed and the flaky tests of both sets, and then their totals. Exits with 1 when anything failed. */
import { readReport, reportFileOf, summaryOf, totalsOf } from './lib/test-totals.mjs';

const [quick, slow] = [readReport(reportFileOf('quick')), readReport(reportFileOf('slow'))];
const report = { ...slow, tests: [...quick.tests, ...slow.tests], errors: [...quick.errors, ...slow.errors] };
process.stdout.write(`${summaryOf(report)}\n`);
process.exitCode = totalsOf(report).failed === 0 ? 0 : 1;
