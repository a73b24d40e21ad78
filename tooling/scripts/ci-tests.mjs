/**
 * Runs the quick or the slow tests, and writes their report to `.cache/test-NAME.json`. Slow tests wait for real processes, so a
 * busy machine can fail them: their failed files run once more, one at a time, and what passes then is reported as flaky.
 * The slow files that only hold variants of quick tests run with those: on each version of Node, and only once.
 */
import { rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runInherited } from '../processes/command.mjs';
import { vitest } from './lib/targets.mjs';
import { testFiles, variantFiles } from './lib/test-files.mjs';
import { readReport, reportFileOf, totalsOf, withRerun } from './lib/test-totals.mjs';

const [set, name] = process.argv.slice(2);
if (set !== 'quick' && set !== 'slow') throw new Error('usage: node tooling/scripts/ci-tests.mjs quick|slow [NAME]');
const reportFile = reportFileOf(name ?? set);
/** More failed files than this are not the fault of a busy machine. */
const maxReruns = 12;
/** Its tests of proxies are skipped on Node 20, which cannot use one. */
const needsNewerNode = 'tooling/test/secrets.slow.test.ts';

const slowFiles = testFiles.filter((file) => file.endsWith('.slow.test.ts') && !variantFiles.includes(file));
let report = await (set === 'quick' ? runQuick() : runSlow(slowFiles, []));
// The first report stays in place during the rerun, in case that is killed.
writeFileSync(reportFile, JSON.stringify(report));
const failed = new Set(report.tests.filter(({ status }) => status === 'failed').map(({ file }) => file));
if (set === 'slow' && failed.size > 0 && failed.size <= maxReruns) {
  report = withRerun(report, await runSlow([...failed], ['--maxWorkers=1']));
  writeFileSync(reportFile, JSON.stringify(report));
}
process.exitCode = totalsOf(report).failed === 0 ? 0 : 1;

async function runQuick() {
  const quick = await run(npmRun('test', []));
  // Not through `npm run test:all`, which would install the other SQLite drivers.
  return joined([quick, await run(vitest('all', variantFiles))]);
}

/** Runs each file on its version of Node. @param {string[]} files @param {string[]} flags */
async function runSlow(files, flags) {
  const node = process.env.RAFT_NEWER_NODE ?? process.execPath;
  const newer = files.filter((file) => file === needsNewerNode);
  const others = files.filter((file) => file !== needsNewerNode);
  const reports = others.length === 0 ? [] : [await run(npmRun('test:all', [...others, ...flags]))];
  if (newer.length > 0) {
    // Not through `npm run`, which has built the workspace by now, and would install the drivers again for this Node.
    reports.push(await run({ ...vitest('all', [...newer, ...flags]), file: node }));
  }
  return joined(reports);
}

/** @param {import('./lib/test-totals.mjs').Report[]} reports */
function joined(reports) {
  return { tests: reports.flatMap(({ tests }) => tests), errors: reports.flatMap(({ errors }) => errors) };
}

/** @param {string} script @param {string[]} args */
function npmRun(script, args) {
  return { file: 'npm', args: ['run', script, '--silent', '--', ...args] };
}

/** @param {import('../processes/command.mjs').Command} command */
async function run(command) {
  const file = reportFileOf('running');
  rmSync(file, { force: true });
  const reporter = fileURLToPath(new URL('./lib/test-reporter.mjs', import.meta.url));
  const args = [...command.args, '--reporter=default', `--reporter=${reporter}`];
  const code = await runInherited({ ...command, args, env: { ...command.env, RAFT_TEST_REPORT: file } });
  const result = readReport(file);
  if (code !== 0 && totalsOf(result).failed === 0) result.errors.push(`the test run exited with code ${code}`);
  return result;
}
