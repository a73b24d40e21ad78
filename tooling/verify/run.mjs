/**
 * Runs one long check and prints its figures.
 *
 *   npm run verify             lists the checks
 *   npm run verify -- NAME     runs suites/NAME.mjs
 *
 * A suite exports `async function run(ctx)` and returns a plain object of figures with `passed: boolean`. `ctx` has the
 * workspace's `root`, `args` (what follows NAME) and `log(line)`.
 */
import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const here = dirname(fileURLToPath(import.meta.url));
const root = join(here, '..', '..');
const suites = join(here, 'suites');

const [name, ...args] = process.argv.slice(2);
if (name === undefined) {
  process.stdout.write(`${suiteNames().join('\n')}\n`);
} else if (suiteNames().includes(name)) {
  process.exitCode = (await verify(name)) ? 0 : 1;
} else {
  process.stderr.write(`unknown check "${name}"; choose from: ${suiteNames().join(', ')}\n`);
  process.exitCode = 1;
}

/** @param {string} suite */
async function verify(suite) {
  const { run } = await import(pathToFileURL(join(suites, `${suite}.mjs`)).href);
  const { passed, ...figures } = await attempt(run);
  process.stdout.write(`${JSON.stringify(figures, null, 2)}\n${suite}: ${passed === true ? 'passed' : 'FAILED'}\n`);
  return passed === true;
}

/**
 * A suite that throws has failed.
 * @param {(ctx: { root: string, args: string[], log: (line: string) => void }) => Promise<Record<string, unknown>>} run
 * @returns {Promise<Record<string, unknown>>}
 */
async function attempt(run) {
  try {
    return await run({ root, args, log: (line) => process.stdout.write(`${line}\n`) });
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
    return { passed: false, error: String(error) };
  }
}

function suiteNames() {
  return readdirSync(suites)
    .filter((file) => file.endsWith('.mjs'))
    .map((file) => file.slice(0, -'.mjs'.length))
    .sort();
}
