/** The command line of `npm run verify -- all`. */
import { join } from 'node:path';
import { readArguments, rejectArguments } from '../../scripts/lib/arguments.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { checks } from './checks.mjs';
import { runChecks } from './runner.mjs';

/** A job of the workflow also installs, compiles `sqlite3`, builds, and uploads its logs. */
const setUpMinutes = 30;

const usage = `usage: npm run verify -- all [CHECK…] [options]
  --no-skips   fails a check whose prerequisite is missing
  --jobs       runs nothing, and prints the jobs of the weekly workflow as JSON
checks: ${checks.map(({ name }) => name).join(', ')}; "upgrade" means every release`;

/** Resolves with whether no check failed. @param {string[]} args @param {(line: string) => void} log */
export async function runAll(args, log) {
  const { values, positionals } = readArguments(usage, {
    args,
    allowPositionals: true,
    options: { 'no-skips': { type: 'boolean' }, jobs: { type: 'boolean' } },
  });
  const chosen = positionals.length === 0 ? checks : [...new Set(positionals.flatMap(checksNamed))];
  if (values.jobs) {
    log(JSON.stringify(chosen.filter(({ leftOut }) => leftOut === undefined).map(jobOf)));
    return true;
  }
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => stop.abort());
  const logs = join(root, '.cache', 'verify');
  return (await runChecks(chosen, { logs, log, maySkip: !values['no-skips'], interruption: stop.signal })).passed;
}

/** @param {string} word */
function checksNamed(word) {
  const found = checks.filter(({ name, suite }) => word === name || word === suite);
  return found.length > 0 ? found : rejectArguments(`unknown check "${word}"`, usage);
}

/** @param {import('./checks.mjs').Check} check */
function jobOf({ name, minutes, needs }) {
  return { name, minutes: minutes + setUpMinutes, packages: needs.flatMap(({ packages = [] }) => packages).join(' ') };
}
