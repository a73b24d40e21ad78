/**
 * Runs a set of tests, and writes their report to `.cache/test-SET.json`:
 *
 *   quick   `npm test` with its variants
 *   slow    the slow files
 *
 * Slow tests wait for real processes, so a busy machine can fail them: their failed files run once more, one at a time, and
 * what passes then is reported as flaky.
 */
import { rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runInherited } from '../processes/command.mjs';
import { isSlow, testFiles } from './lib/test-files.mjs';
import { readReport, reportFileOf, totalsOf, withRerun } from './lib/test-totals.mjs';

const sets = {
  quick: () => run('test', [], { RAFT_VARIANTS: '1' }),
  slow: () => run('test:all', testFiles.filter(isSlow)),
};
const [set = ''] = process.argv.slice(2);
const runSet = new Map(Object.entries(sets)).get(set);
if (runSet === undefined) throw new Error(`usage: node tooling/scripts/ci-tests.mjs ${Object.keys(sets).join('|')}`);
const reportFile = reportFileOf(set);
/** More failed files than this are not the fault of a busy machine. */
const maxReruns = 12;

let report = await runSet();
// The first report stays in place during the rerun, in case that is killed.
writeFileSync(reportFile, JSON.stringify(report));
const failed = new Set(report.tests.filter(({ status }) => status === 'failed').map(({ file }) => file));
if (set === 'slow' && failed.size > 0 && failed.size <= maxReruns) {
  report = withRerun(report, await run('test:all', [...failed, '--maxWorkers=1']));
  writeFileSync(reportFile, JSON.stringify(report));
}
process.exitCode = totalsOf(report).failed === 0 ? 0 : 1;

/** @param {string} script @param {string[]} scriptArgs @param {NodeJS.ProcessEnv} [env] */
async function run(script, scriptArgs, env = {}) {
  const file = reportFileOf(`${set}-running`);
  rmSync(file, { force: true });
  const reporter = fileURLToPath(new URL('./lib/test-reporter.mjs', import.meta.url));
  const args = ['run', script, '--silent', '--', ...scriptArgs, '--reporter=default', `--reporter=${reporter}`];
  const code = await runInherited({ file: 'npm', args, env: { ...env, RAFT_TEST_REPORT: file } });
  const result = readReport(file);
  if (code !== 0 && totalsOf(result).failed === 0) result.errors.push(`the test run exited with code ${code}`);
  return result;
}
