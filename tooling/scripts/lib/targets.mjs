import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { buildAloud } from './build.mjs';
import { lint } from './lint.mjs';
import { compiler, localTool } from './local-tools.mjs';
import { withProjects } from './test-arguments.mjs';
import { root } from './workspace.mjs';

/** @typedef {import('../../processes/command.mjs').Command} Command */
/**
 * @typedef {object} Target
 * @property {boolean} needsBuild
 * @property {string[] | ((args: string[]) => string[])} [drivers] The SQLite drivers that it needs, which may have to be compiled.
 * @property {'skipped' | 'required'} [optimization] Of the drivers. By default, an existing build is kept, and a new one is optimized.
 * @property {(args: string[]) => Command} [command]
 * @property {(args: string[]) => Promise<number>} [run] In place of a command. It resolves with the exit code.
 */

const oneDriver = ['better-sqlite3'];
const allDrivers = [...oneDriver, 'sqlite3'];
/** From Node 24 on, the quick tests and the examples need only `node:sqlite`. */
const ifOldNode = Number.parseInt(process.versions.node, 10) >= 24 ? [] : oneDriver;

/** What run.mjs can run. @type {Record<string, Target>} */
export const targets = {
  start: { ...script('apps/cluster/dist/start.js'), drivers: (args) => (opensSqliteData(args) ? oneDriver : []) },
  demo: script('apps/cluster/dist/demo.js'),
  example: { ...script('tooling/examples/service.mjs'), drivers: ifOldNode },
  'example:kv': script('examples/kv/start.mjs'),
  'example:sqlite': { ...script('tooling/examples/sqlite.mjs'), drivers: ifOldNode },
  'example:own-parts': script('tooling/examples/own-parts.mjs'),
  observe: script('tooling/examples/observe.mjs'),
  sim: script('packages/testing/dist/simulator/cli.js'),
  'sim:mutants': { ...script('tooling/mutants/run.mjs'), drivers: oneDriver },
  chaos: { ...script('tooling/chaos/run.mjs'), drivers: oneDriver },
  bench: { ...script('tooling/bench/run.mjs'), drivers: allDrivers, optimization: 'required' },
  verify: { ...script('tooling/verify/run.mjs'), drivers: allDrivers },
  pin: { ...script('tooling/compat/pin.mjs'), needsBuild: false, drivers: allDrivers },
  test: { needsBuild: true, drivers: ifOldNode, optimization: 'skipped', command: (args) => vitest('quick', args) },
  'test:package': {
    needsBuild: true,
    drivers: ifOldNode,
    optimization: 'skipped',
    command: (args) => ({ ...vitest('quick', args), cwd: process.cwd() }),
  },
  'test:all': { needsBuild: true, drivers: allDrivers, command: (args) => vitest('all', args) },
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
  setup: { needsBuild: false, drivers: oneDriver },
};

export const targetNames = Object.keys(targets);

/**
 * Whether `npm start` is about to open SQLite data on a Node without a driver of its own. New data does not need one.
 * @param {string[]} args
 */
function opensSqliteData(args) {
  const { data = 'data/cluster' } = parseArgs({ args, strict: false, options: { data: { type: 'string' } } }).values;
  const isSqlite = existsSync(resolve(root, String(data), 'node-1', 'raft.db'));
  return isSqlite && process.getBuiltinModule('node:sqlite') === undefined;
}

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
