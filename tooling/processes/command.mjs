import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { root } from '../scripts/lib/workspace.mjs';

/** @typedef {{ file: string, args: string[], env?: NodeJS.ProcessEnv, cwd?: string }} Command */
/** @typedef {{ code: number, isInterrupted: boolean }} Outcome */

const forwarded = /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']);

/**
 * npx and pnpm are scripts on Windows, which only a shell runs there.
 * @param {string} file
 */
const needsShell = (file) => process.platform === 'win32' && file !== process.execPath;

/**
 * Runs the last command of a script with the terminal handed through, and resolves with its exit code.
 * @param {Command} command
 * @returns {Promise<number>}
 */
export async function runInherited(command) {
  return (await outcomeOf(start(command, 'inherit'))).code;
}

/**
 * Like `runInherited`, for a command that others follow. Throws if the script is interrupted meanwhile.
 * @param {Command} command
 * @returns {Promise<number>}
 */
export async function runStep(command) {
  return codeOf(await outcomeOf(start(command, 'inherit')));
}

/**
 * Runs a command and keeps what it prints, both streams in order. Throws if the script is interrupted meanwhile.
 * @param {Command} command
 * @param {(chunk: Buffer, stream: 'stdout' | 'stderr') => void} [onOutput]
 * @returns {Promise<{ code: number, output: string }>}
 */
export async function runCaptured(command, onOutput) {
  const child = start(command, ['ignore', 'pipe', 'pipe']);
  /** @type {Buffer[]} */
  const chunks = [];
  for (const stream of /** @type {const} */ (['stdout', 'stderr'])) {
    child[stream]?.on('data', (chunk) => {
      chunks.push(chunk);
      onOutput?.(chunk, stream);
    });
  }
  return outcomeOf(child).then(
    (outcome) => ({ code: codeOf(outcome), output: Buffer.concat(chunks).toString('utf8') }),
    (error) => ({ code: 127, output: String(error) }),
  );
}

/**
 * Runs a command and returns what it printed; throws when it fails.
 * @param {string} file
 * @param {string[]} args
 * @param {{ cwd?: string, env?: NodeJS.ProcessEnv }} [options]
 */
export async function outputOf(file, args, options) {
  const { code, output } = await runCaptured({ file, args, ...options });
  if (code !== 0) throw new Error(`${file} ${args.join(' ')} exited with code ${code}:\n${output.slice(-4_000)}`);
  return output;
}

/** @param {Command} command @param {import('node:child_process').StdioOptions} stdio */
function start({ file, args, env, cwd = root }, stdio) {
  return spawn(file, args, { cwd, env: { ...process.env, ...env }, stdio, shell: needsShell(file) });
}

/**
 * Some tools, such as Turbo, exit with 0 when they are interrupted, so the code does not show that their work is done.
 * @param {Outcome} outcome
 */
function codeOf({ code, isInterrupted }) {
  if (isInterrupted) throw new Error('The command was interrupted. Run it again to finish.');
  return code;
}

/**
 * Passes signals on to a child and resolves with its exit code once its output has ended; a child that a signal ended
 * counts as 128 + signal, as in a shell. Rejects when the child could not be started.
 * @param {import('node:child_process').ChildProcess} child
 * @returns {Promise<Outcome>}
 */
function outcomeOf(child) {
  return new Promise((resolve, reject) => {
    let isInterrupted = false;
    /** @param {NodeJS.Signals} signal */
    const forward = (signal) => {
      isInterrupted = true;
      // A terminal sends Ctrl-C to the whole foreground group: the child has it already.
      if (signal === 'SIGINT' && process.stdin.isTTY) return;
      child.kill(signal);
    };
    for (const signal of forwarded) process.on(signal, forward);
    // A killed npm does not stop its children, so watch for the parent's exit.
    const parent = process.ppid;
    const orphaned = () => process.env.npm_lifecycle_event !== undefined && process.ppid !== parent;
    const watch = setInterval(() => orphaned() && forward('SIGTERM'), 500);
    watch.unref();
    const release = () => {
      clearInterval(watch);
      for (const signal of forwarded) process.off(signal, forward);
    };
    child.on('error', (error) => {
      release();
      reject(error);
    });
    child.on('close', (code, signal) => {
      release();
      resolve({ code: signal === null ? (code ?? 1) : 128 + constants.signals[signal], isInterrupted });
    });
  });
}
