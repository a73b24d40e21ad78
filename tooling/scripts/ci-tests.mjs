/**
 * Runs a set of tests, and writes their report to `.cache/test-SET.json`:
 *
 *   quick        `npm test` with its variants
 *   newer-node   those of its files whose results can depend on the version of Node
 *   slow         the slow files
 *
 * Slow tests wait for real processes, so a busy machine can fail them: their failed files run once more, one at a time, and
 * what passes then is reported as flaky.
 */
import { rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runInherited } from '../processes/command.mjs';
import { vitest } from './lib/targets.mjs';
import { dependsOnNodeVersion, isSlow, testFiles } from './lib/test-files.mjs';
import { readReport, reportFileOf, totalsOf, withRerun } from './lib/test-totals.mjs';

const sets = {
  quick: () => runQuick([]),
  'newer-node': () => runQuick(testFiles.filter((file) => !isSlow(file) && dependsOnNodeVersion(file))),
  slow: () => runSlow(testFiles.filter(isSlow), []),
};
const [set = ''] = process.argv.slice(2);
const runSet = new Map(Object.entries(sets)).get(set);
if (runSet === undefined) throw new Error(`usage: node tooling/scripts/ci-tests.mjs ${Object.keys(sets).join('|')}`);
const reportFile = reportFileOf(set);
/** More failed files than this are not the fault of a busy machine. */
const maxReruns = 12;
const namedForNewerNode = [
  // Its tests of proxies are skipped on Node 20, which cannot use one.
  'packages/node/test/outbound/secrets.slow.test.ts',
];
/** Where the version makes no difference, the newer one needs about a quarter less time. @param {string} file */
const runsOnNewerNode = (file) => namedForNewerNode.includes(file) || !dependsOnNodeVersion(file);

let report = await runSet();
// The first report stays in place during the rerun, in case that is killed.
writeFileSync(reportFile, JSON.stringify(report));
const failed = new Set(report.tests.filter(({ status }) => status === 'failed').map(({ file }) => file));
if (set === 'slow' && failed.size > 0 && failed.size <= maxReruns) {
  report = withRerun(report, await runSlow([...failed], ['--maxWorkers=1']));
  writeFileSync(reportFile, JSON.stringify(report));
}
process.exitCode = totalsOf(report).failed === 0 ? 0 : 1;

/** @param {string[]} files All of them, if the list is empty. */
function runQuick(files) {
  return run({ ...npmRun('test', files), env: { RAFT_VARIANTS: '1' } });
}

/** Runs each file on its version of Node. @param {string[]} files @param {string[]} flags */
async function runSlow(files, flags) {
  const node = process.env.RAFT_NEWER_NODE ?? process.execPath;
  const newer = files.filter(runsOnNewerNode);
  const others = files.filter((file) => !runsOnNewerNode(file));
  const reports = others.length === 0 ? [] : [await run(npmRun('test:all', [...others, ...flags]))];
  if (newer.length > 0) {
    // Not through `npm run`, which has built the workspace by now, and would install the drivers again for this Node.
    reports.push(await run({ ...vitest('all', [...newer, ...flags]), file: node }));
  }
  return joined(reports);
}

/** @param {import('./lib/test-totals.mjs').Report[]} reports */
function joined(reports) {
  return {
    tests: reports.flatMap(({ tests }) => tests),
    errors: reports.flatMap(({ errors }) => errors),
    files: reports.flatMap(({ files = [] }) => files),
  };
}

/** @param {string} script @param {string[]} args */
function npmRun(script, args) {
  return { file: 'npm', args: ['run', script, '--silent', '--', ...args] };
}

/** @param {import('../processes/command.mjs').Command} command */
async function run(command) {
  const file = reportFileOf(`${set}-running`);
  rmSync(file, { force: true });
  const reporter = fileURLToPath(new URL('./lib/test-reporter.mjs', import.meta.url));
  const args = [...command.args, '--reporter=default', `--reporter=${reporter}`];
  const code = await runInherited({ ...command, args, env: { ...command.env, RAFT_TEST_REPORT: file } });
  const result = readReport(file);
  if (code !== 0 && totalsOf(result).failed === 0) result.errors.push(`the test run exited with code ${code}`);
  return result;
}
