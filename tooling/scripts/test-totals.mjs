/** Prints the failed and the flaky tests of both sets, and then their totals. Exits with 1 when anything failed. */
import { readReport, reportFileOf, summaryOf, totalsOf, withOtherNode } from './lib/test-totals.mjs';

const quick = withOtherNode(readReport(reportFileOf('quick')), readReport(reportFileOf('node-24')), 'Node 24');
const slow = readReport(reportFileOf('slow'));
const report = { ...slow, tests: [...quick.tests, ...slow.tests], errors: [...quick.errors, ...slow.errors] };
process.stdout.write(`${summaryOf(report)}\n`);
process.exitCode = totalsOf(report).failed === 0 ? 0 : 1;
