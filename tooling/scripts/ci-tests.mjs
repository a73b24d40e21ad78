/**
 * Runs every test, as `npm test` does. Files in which only tests of real processes have failed run once more, one at a time;
 * what passes then is reported as flaky.
 *
 *   node tooling/scripts/ci-tests.mjs REPORT [VITEST ARGUMENTS]       writes the final report
 */
import { rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runInherited } from '../processes/command.mjs';
import { isProcessTest } from './lib/process-tests.mjs';
import { runWithRerun } from './lib/rerun.mjs';
import { readReport, totalsOf } from './lib/test-totals.mjs';

const [path, ...firstArgs] = process.argv.slice(2);
if (path === undefined) throw new Error('usage: node tooling/scripts/ci-tests.mjs REPORT [VITEST ARGUMENTS]');
const reporter = fileURLToPath(new URL('./lib/test-reporter.mjs', import.meta.url));

const final = await runWithRerun(async (files) => {
  const isRerun = files.length > 0;
  if (isRerun) process.stdout.write(`\n=== rerun of tests of real processes:\n${files.join('\n')}\n`);
  // The first report stays in place during the rerun, in case that is killed.
  const file = resolve(isRerun ? `${path}.rerun` : path);
  rmSync(file, { force: true });
  const selection = isRerun ? [...files, '--maxWorkers=1'] : firstArgs;
  const args = ['test', '--silent', '--', ...selection, '--reporter=default', `--reporter=${reporter}`];
  const code = await runInherited({ file: 'npm', args, env: { RAFT_TEST_REPORT: file } });
  return { code, report: readReport(file) };
}, isProcessTest);
writeFileSync(path, JSON.stringify(final));
process.exitCode = totalsOf(final).failed === 0 ? 0 : 1;
