/**
 * Runs one long check and prints its figures, or runs them all.
 *
 *   npm run verify             lists the checks
 *   npm run verify -- NAME     runs suites/NAME.mjs
 *   npm run verify -- all      runs every check, and ends with a table
 *
 * A suite exports `async function run(ctx)` and returns a plain object of figures with `passed: boolean`. `ctx` has the
 * workspace's `root`, `args` (what follows NAME) and `log(line)`.
 */
import { rejectArguments } from '../scripts/lib/arguments.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { suites } from './all/checks.mjs';
import { runAll } from './all/command.mjs';

const log = (/** @type {string} */ line) => process.stdout.write(`${line}\n`);

const [name, ...args] = process.argv.slice(2);
if (name === undefined) {
  log(suites.join('\n'));
} else if (name === 'all') {
  process.exitCode = (await runAll(args, log)) ? 0 : 1;
} else {
  if (!suites.includes(name))
    rejectArguments(`unknown check "${name}"`, `usage: npm run verify -- all|${suites.join('|')}`);
  const { run } = await import(`./suites/${name}.mjs`);
  const { passed, ...figures } = await run({ root, args, log }).catch((/** @type {unknown} */ error) => {
    console.error(error);
    return { passed: false };
  });
  log(`${JSON.stringify(figures, null, 2)}\n${name}: ${passed === true ? 'passed' : 'FAILED'}`);
  process.exitCode = passed === true ? 0 : 1;
}
