/** Prints the failed and the flaky tests of a report, and then its totals. Exits with 1 when anything failed. */
import { readReport, summaryOf, totalsOf } from './lib/test-totals.mjs';

const [path] = process.argv.slice(2);
if (path === undefined) throw new Error('usage: node tooling/scripts/test-totals.mjs REPORT');

const report = readReport(path);
process.stdout.write(`${summaryOf(report)}\n`);
process.exitCode = totalsOf(report).failed === 0 ? 0 : 1;
