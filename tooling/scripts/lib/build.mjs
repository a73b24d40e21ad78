import { availableParallelism } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { runCaptured } from '../../processes/command.mjs';
import { localTool } from './local-tools.mjs';
import { runWithProgress } from './progress.mjs';
import { root } from './workspace.mjs';

/**
 * @param {string[]} args Those of `turbo run`, such as `--filter` and `--force`.
 * @returns {import('../../processes/command.mjs').Command}
 */
export function buildCommand(args) {
  const env = {
    // Turbo runs each package's script through pnpm, which need not be installed globally.
    PATH: [join(root, 'node_modules', '.bin'), dirname(process.execPath), process.env.PATH].join(delimiter),
    // The build starts Node many times and connects to nothing. Loading certificates triples the time of a start.
    NODE_EXTRA_CA_CERTS: '',
    RAFT_BUILD_STARTED: String(Date.now()),
    TURBO_TELEMETRY_DISABLED: '1',
    TURBO_CONCURRENCY: String(availableParallelism()),
  };
  return { ...localTool('turbo/bin/turbo', ['run', 'build', ...args]), env };
}

/**
 * Builds what has changed. It prints nothing to stdout, because the output of the command that follows may be parsed.
 * @param {string[]} [args] Those of `turbo run`.
 */
export async function build(args = []) {
  process.stderr.write('building the packages\n');
  const { code, output } = await runWithProgress('building', buildCommand(args));
  if (code !== 0) throw new Error(`${output}The build failed.`);
  requireAllTasks(output);
}

/**
 * `npm run build`, which shows Turbo's output, and resolves with its exit code.
 * @param {string[]} args Those of `turbo run`.
 */
export async function buildAloud(args) {
  // The build goes on if its reader stops early, as `head` does.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
  const { code, output } = await runCaptured(buildCommand(args), (chunk, stream) => process[stream].write(chunk));
  if (code === 0) requireAllTasks(output);
  return code;
}

/** Turbo also exits with 0 if a signal reaches it alone. Only its summary shows that. @param {string} output */
function requireAllTasks(output) {
  const [, done, total] = /Tasks:\s+(\d+) successful, (\d+) total/.exec(stripVTControlCharacters(output)) ?? [];
  if (done !== total) throw new Error(`The build ended after ${done} of ${total} tasks. Run the command again.`);
}
