import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './workspace.mjs';

/**
 * @typedef {object} TestResult
 * @property {string} file  Relative to the workspace.
 * @property {string} name  With its suites: `suite > test`.
 * @property {'passed' | 'failed' | 'skipped'} status
 * @property {string | undefined} [reason]  The start of its first error, for those who have only the end of the output.
 * @property {boolean} [isHook]  Not a test: a file or suite that failed outside of its tests.
 *
 * @typedef {object} Report
 * @property {TestResult[]} tests
 * @property {string[]} errors  Failures that belong to no test. Each counts as one, and no rerun clears it.
 * @property {{ file: string, seconds: number }[]} [files]  How long each took, with its imports.
 * @property {TestResult[]} [flaky]  Failed at first, and passed when rerun.
 */

/** @param {string} name */
export const reportFileOf = (name) => join(root, '.cache', `test-${name}.json`);

/**
 * A run that left no report has failed.
 * @param {string} file
 * @returns {Report}
 */
export function readReport(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return { tests: [], errors: ['the test run left no report'] };
  }
}

/**
 * A file's rerun replaces its first results, unless it ran fewer tests: skipping clears nothing.
 * @param {Report} first
 * @param {Report} second
 * @returns {Report}
 */
export function withRerun(first, second) {
  /** @type {(report: Report, file: string) => TestResult[]} */
  const ran = ({ tests }, file) =>
    tests.filter((test) => test.file === file && test.status !== 'skipped' && !test.isHook);
  const isReplaced = (/** @type {TestResult} */ { file }) =>
    ran(second, file).length >= Math.max(1, ran(first, file).length);
  const tests = [...first.tests.filter((test) => !isReplaced(test)), ...second.tests.filter(isReplaced)];
  const failing = tests.filter(({ status }) => status === 'failed').map(({ file }) => file);
  const flaky = first.tests.filter(({ status, file }) => status === 'failed' && !failing.includes(file));
  return { ...first, tests, errors: [...first.errors, ...second.errors], flaky };
}

/** @param {Report} report */
export function totalsOf({ tests, errors }) {
  const count = (/** @type {TestResult['status']} */ wanted) => tests.filter(({ status }) => status === wanted).length;
  return { passed: count('passed'), failed: count('failed') + errors.length, skipped: count('skipped') };
}

/**
 * One line for each of the files that took longest.
 * @param {Report[]} reports
 * @param {number} count
 */
export function slowestFiles(reports, count) {
  const slowest = reports.flatMap(({ files = [] }) => files).sort((a, b) => b.seconds - a.seconds);
  return slowest.slice(0, count).map(({ file, seconds }) => `${seconds.toFixed(0).padStart(5)} s  ${file}`);
}

/** @param {TestResult} test */
const lineOf = ({ file, name, reason }) => `${file} > ${name}${reason === undefined ? '' : `: ${reason}`}`;

/**
 * The end of CI's output. The last line is exactly "N passed, N failed", with ", N skipped" when there are any.
 * @param {Report} report
 */
export function summaryOf(report) {
  const { tests, errors, flaky = [] } = report;
  const { passed, failed, skipped } = totalsOf(report);
  return [
    ...tests.filter(({ status }) => status === 'failed').map((test) => `failed: ${lineOf(test)}`),
    ...errors.map((error) => `failed: ${error}`),
    ...flaky.map((test) => `flaky: ${lineOf(test)}`),
    `${flaky.length} flaky (failed, then passed when rerun)`,
    `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`,
  ].join('\n');
}
