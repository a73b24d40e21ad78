import { totalsOf } from './test-totals.mjs';

/** @typedef {import('./test-totals.mjs').Report} Report */
/** @typedef {import('./test-totals.mjs').TestResult} TestResult */

/** More failed files than this are not the fault of a busy machine. */
const maxFiles = 12;

/**
 * Runs all tests, and then once more the files in which only tests that may be rerun have failed.
 * @param {(files: string[]) => Promise<{ code: number, report: Report }>} run runs these files, or all when given none
 * @param {(test: TestResult) => boolean} mayRerun
 * @returns {Promise<Report>}
 */
export async function runWithRerun(run, mayRerun) {
  const first = withExitCode(await run([]));
  const failures = first.tests.filter(({ status }) => status === 'failed');
  const final = new Set(failures.filter((test) => !mayRerun(test)).map(({ file }) => file));
  const files = [...new Set(failures.map(({ file }) => file))].filter((file) => !final.has(file));
  if (files.length === 0 || files.length > maxFiles) return first;

  const second = withExitCode(await run(files));
  const rerun = second.tests.filter(({ file }) => files.includes(file));
  /** @param {TestResult} failure */
  const hasPassed = ({ file, name, isHook }) => {
    const own = rerun.filter((test) => test.file === file);
    const same = own.filter((test) => test.name === name);
    // A hook that passes is not reported.
    if (isHook) return same.length === 0 && own.some(({ status }) => status === 'passed');
    return same.length > 0 && same.every(({ status }) => status === 'passed');
  };
  const flaky = failures.filter(hasPassed);
  // A file's first results stand unless its rerun fails too, or passes all that had failed: skipping clears nothing.
  const replaced = files.filter(
    (file) =>
      rerun.some((test) => test.file === file && test.status === 'failed') ||
      failures.every((test) => test.file !== file || flaky.includes(test)),
  );
  return {
    tests: [
      ...first.tests.filter(({ file }) => !replaced.includes(file)),
      ...rerun.filter(({ file }) => replaced.includes(file)),
    ],
    errors: [...first.errors, ...second.errors],
    flaky,
  };
}

/**
 * @param {{ code: number, report: Report }} outcome
 * @returns {Report}
 */
function withExitCode({ code, report }) {
  if (code === 0 || totalsOf(report).failed > 0) return report;
  return { ...report, errors: [`the test run exited with code ${code}`] };
}
