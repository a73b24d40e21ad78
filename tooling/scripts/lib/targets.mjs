import { buildAloud } from './build.mjs';
import { lint } from './lint.mjs';
import { compiler, localTool } from './local-tools.mjs';
import { withProjects } from './test-arguments.mjs';

/** @typedef {import('../../processes/command.mjs').Command} Command */
/**
 * @typedef {object} Target
 * @property {boolean} needsBuild
 * @property {string[]} [drivers] The SQLite drivers that must be compiled for it.
 * @property {(args: string[]) => Command} [command]
 * @property {(args: string[]) => Promise<number>} [run] In place of a command. It resolves with the exit code.
 */

/** The others are built into Node, or come prebuilt. */
const drivers = ['sqlite3'];

/** What run.mjs can run. @type {Record<string, Target>} */
export const targets = {
  start: script('apps/cluster/dist/start.js'),
  demo: script('apps/cluster/dist/demo.js'),
  example: script('tooling/examples/service.mjs'),
  'example:flags': script('tooling/examples/flags.mjs'),
  'example:kv': script('examples/kv/start.mjs'),
  'example:sqlite': script('tooling/examples/sqlite.mjs'),
  'example:own-parts': script('tooling/examples/own-parts.mjs'),
  observe: script('tooling/examples/observe.mjs'),
  sim: script('packages/testing/dist/simulator/cli.js'),
  'sim:mutants': script('tooling/mutants/run.mjs'),
  chaos: script('tooling/chaos/run.mjs'),
  bench: { ...script('tooling/bench/run.mjs'), drivers },
  verify: { ...script('tooling/verify/run.mjs'), drivers },
  pin: { ...script('tooling/compat/pin.mjs'), needsBuild: false, drivers },
  test: { needsBuild: true, command: (args) => vitest('quick', args) },
  'test:package': { needsBuild: true, command: (args) => ({ ...vitest('quick', args), cwd: process.cwd() }) },
  'test:all': { needsBuild: true, drivers, command: (args) => vitest('all', args) },
  lint: { needsBuild: false, run: (args) => lint(['--error-on-warnings', ...args], []) },
  'lint:fix': { needsBuild: false, run: (args) => lint(['--write', ...args], ['--fix']) },
  typecheck: {
    needsBuild: true,
    command: (args) => compiler(['-b', 'tsconfig.json', 'tsconfig.check.json', ...args]),
  },
  build: { needsBuild: false, run: buildAloud },
  services: { ...script('tooling/services/run.mjs'), needsBuild: false },
  gates: script('tooling/scripts/release-gates.mjs'),
  docs: script('tooling/scripts/api-docs.mjs'),
  pack: script('tooling/scripts/pack.mjs'),
  release: { ...script('tooling/scripts/release.mjs'), needsBuild: false },
  setup: { needsBuild: false },
};

export const targetNames = Object.keys(targets);

/**
 * @param {string} path
 * @returns {Target}
 */
function script(path) {
  return { needsBuild: true, command: (args) => ({ file: process.execPath, args: [path, ...args] }) };
}

/** @param {'quick' | 'all'} set @param {string[]} args */
export function vitest(set, args) {
  return { ...localTool('vitest/vitest.mjs', ['run', ...withProjects(args)]), env: { RAFT_TESTS: set } };
}
