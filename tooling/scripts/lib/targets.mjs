import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { root } from './workspace.mjs';

/** @typedef {import('../../processes/command.mjs').Command} Command */
/**
 * @typedef {object} Target
 * @property {boolean} needsBuild
 * @property {boolean | ((args: string[]) => boolean)} [needsDrivers] The SQLite drivers, which may have to be compiled.
 * @property {(args: string[]) => Command} [command]
 */

/** What run.mjs can run. @type {Record<string, Target>} */
export const targets = {
  start: { ...script('apps/cluster/dist/start.js'), needsDrivers: opensSqliteData },
  demo: script('apps/cluster/dist/demo.js'),
  observe: script('examples/observability/start.mjs'),
  sim: script('packages/testing/dist/simulator/cli.js'),
  'sim:mutants': { ...script('tooling/mutants/run.mjs'), needsDrivers: true },
  chaos: { ...script('tooling/chaos/run.mjs'), needsDrivers: true },
  bench: { ...script('tooling/bench/run.mjs'), needsDrivers: true },
  verify: { ...script('tooling/verify/run.mjs'), needsDrivers: true },
  pin: { ...script('tooling/compat/pin.mjs'), needsBuild: false, needsDrivers: true },
  test: { needsBuild: true, needsDrivers: true, command: (args) => localTool('vitest/vitest.mjs', ['run', ...args]) },
  lint: { needsBuild: false, command: (args) => biome(['--error-on-warnings', ...args]) },
  'lint:fix': { needsBuild: false, command: (args) => biome(['--write', ...args]) },
  typecheck: {
    needsBuild: false,
    command: (args) => compiler(['tsconfig.json', 'tsconfig.check.json', ...args]),
  },
  build: { needsBuild: false, command: (args) => compiler(args) },
  services: { ...script('tooling/services/run.mjs'), needsBuild: false },
  gates: script('tooling/scripts/release-gates.mjs'),
  docs: script('tooling/scripts/api-docs.mjs'),
  pack: script('tooling/scripts/pack.mjs'),
  setup: { needsBuild: false, needsDrivers: true },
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

/**
 * The native compiler, which takes a quarter of the time. The JavaScript one is installed for its API.
 * @param {string[]} args
 */
export function compiler(args) {
  return localTool('typescript-native/bin/tsc', ['-b', ...args]);
}

/** @param {string[]} args */
function biome(args) {
  return localTool('@biomejs/biome/bin/biome', ['check', ...args]);
}

/**
 * A tool that the workspace has installed, run by this very Node.
 * @param {string} path
 * @param {string[]} args
 * @returns {Command}
 */
export function localTool(path, args) {
  return { file: process.execPath, args: [`node_modules/${path}`, ...args] };
}
