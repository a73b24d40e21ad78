/** @typedef {import('./process.mjs').Command} Command */
/** @typedef {{ needsBuild: boolean, command?: (args: string[]) => Command }} Target */

/** What run.mjs can run. @type {Record<string, Target>} */
export const targets = {
  start: script('apps/cluster/dist/start.js'),
  demo: script('apps/cluster/dist/demo.js'),
  observe: script('examples/observability/start.mjs'),
  sim: script('packages/testing/dist/simulator/cli.js'),
  'sim:mutants': script('tooling/mutants/run.mjs'),
  chaos: script('tooling/chaos/run.mjs'),
  bench: script('tooling/bench/run.mjs'),
  verify: script('tooling/verify/run.mjs'),
  pin: { ...script('tooling/compat/pin.mjs'), needsBuild: false },
  test: { needsBuild: true, command: (args) => localTool('vitest/vitest.mjs', ['run', ...args]) },
  lint: { needsBuild: false, command: (args) => biome(['--error-on-warnings', ...args]) },
  'lint:fix': { needsBuild: false, command: (args) => biome(['--write', ...args]) },
  typecheck: {
    needsBuild: false,
    command: (args) => compiler(['tsconfig.json', 'tsconfig.check.json', ...args]),
  },
  build: { needsBuild: false, command: (args) => compiler(args) },
  services: { ...script('tooling/services/run.mjs'), needsBuild: false },
  gates: script('tooling/scripts/release-gates.mjs'),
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

/**
 * The compiler in native code, which takes a quarter of the time; the one in JavaScript is here for its interface.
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
