/** Prints the slowest files, the failed and the flaky tests of all sets, and then their totals. Exits with 1 when anything failed. */
import { readReport, reportFileOf, slowestFiles, summaryOf, totalsOf, withOtherNode } from './lib/test-totals.mjs';

const quick = readReport(reportFileOf('quick'));
const newerNode = readReport(reportFileOf('newer-node'));
const slow = readReport(reportFileOf('slow'));
const onBoth = withOtherNode(quick, newerNode, 'Node 24');
const report = { ...slow, tests: [...onBoth.tests, ...slow.tests], errors: [...onBoth.errors, ...slow.errors] };
const slowest = slowestFiles([quick, newerNode, slow], 20);
process.stdout.write(`\n=== slowest test files\n${slowest.join('\n')}\n\n=== tests\n${summaryOf(report)}\n`);
process.exitCode = totalsOf(report).failed === 0 ? 0 : 1;
