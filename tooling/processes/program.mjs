import { spawn } from 'node:child_process';
import { signal } from './family.mjs';
import { until } from './until.mjs';

/**
 * The options of `spawn`. By default the program has no input, and its output is kept. With `detached`, signals go to all
 * that it has started.
 * @typedef {import('node:child_process').SpawnOptions} ProgramOptions
 */

/** @type {Set<Program>} */
const running = new Set();
process.on('exit', () => {
  for (const program of running) program.signal('SIGKILL');
});

/** A child process that runs beside its parent, and is killed when the parent exits. */
export class Program {
  stdout = '';
  stderr = '';
  /** Both streams, in the order of arrival. */
  output = '';
  /** Until it has exited and its output has ended. */
  isRunning = true;
  /** Never rejects: a program that cannot be started has the reason in its output. @type {Promise<{ code: number | null, signal: NodeJS.Signals | null }>} */
  exited;
  #isGroup;

  /** @param {string} file @param {readonly string[]} args @param {ProgramOptions} [options] */
  constructor(file, args, options = {}) {
    this.name = [file, ...args].join(' ');
    this.#isGroup = options.detached === true;
    this.child = spawn(file, args, { stdio: ['ignore', 'pipe', 'pipe'], ...options });
    for (const stream of /** @type {const} */ (['stdout', 'stderr'])) {
      this.child[stream]?.setEncoding('utf8').on('data', (text) => {
        this[stream] += text;
        this.output += text;
      });
    }
    this.child.on('error', (error) => (this.output += String(error)));
    running.add(this);
    this.exited = new Promise((resolve) => {
      this.child.once('close', (code, endedBy) => {
        this.isRunning = false;
        running.delete(this);
        resolve({ code, signal: endedBy });
      });
    });
  }

  /** @param {NodeJS.Signals} name */
  signal(name) {
    if (!this.#isGroup) this.child.kill(name);
    else if (this.isRunning && this.child.pid !== undefined) signal(-this.child.pid, name);
  }

  /** Resolves when it has ended. The default is a crash. @param {NodeJS.Signals} name */
  kill(name = 'SIGKILL') {
    this.signal(name);
    return this.exited;
  }

  /** Waits until the output matches, and throws with all of it if the program ends before. @param {RegExp} pattern */
  prints(pattern, timeoutMs = 60_000) {
    const check = () => {
      const match = this.output.match(pattern);
      if (match === null && !this.isRunning) throw this.#failure(`without printing ${pattern}`);
      return match;
    };
    return until(`${this.name} prints ${pattern}`, check, { timeoutMs, everyMs: 20 });
  }

  /** Resolves with the output if the program exits with 0, and rejects with it otherwise. */
  async succeeds() {
    const { code, signal: endedBy } = await this.exited;
    if (code !== 0) throw this.#failure(`with ${endedBy ?? `code ${code}`}`);
    return this.output;
  }

  /** @param {string} how */
  #failure(how) {
    return new Error(`${this.name.trim()} ended ${how}:\n${this.output.slice(-4_000)}`);
  }
}
