import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/**
 * @typedef {{ id: number, method: string, args: unknown[] }} Call
 * @typedef {{ id: number, result?: unknown, error?: string }} Answer
 * @typedef {Record<string, (...args: never[]) => unknown>} Methods
 * @typedef {{ resolve: (result: unknown) => void, reject: (error: Error) => void }} Waiting
 */

/**
 * A subject is idle while the others are measured. V8 would then shrink its heap, and discard optimized code that takes
 * thousands of operations to get back.
 */
const keepsOptimizedCode = '--no-memory-reducer';

/**
 * A child process whose methods are called over IPC; see `serve`.
 * @template {Methods} M
 */
export class WorkerProcess {
  #child;
  #name;
  #exited;
  #lastCall = 0;
  /** @type {Map<number, Waiting>} */
  #waiting = new Map();

  /**
   * @param {string} name for messages
   * @param {URL} program
   * @param {{ execArgv?: string[], env?: Record<string, string> }} options `env` is added to this process's
   */
  constructor(name, program, { execArgv = [], env = {} } = {}) {
    this.#name = name;
    this.#child = fork(fileURLToPath(program), {
      execArgv: [keepsOptimizedCode, ...execArgv],
      env: { ...process.env, ...env },
    });
    this.#child.on('message', (answer) => this.#settle(/** @type {Answer} */ (answer)));
    this.#exited = new Promise((resolve) => this.#child.once('exit', resolve));
    this.#child.once('exit', (code, signal) => this.#fail(`it ended with ${signal ?? `code ${code}`}`));
    this.#child.once('error', (error) => this.#fail(error.message));
  }

  get name() {
    return this.#name;
  }

  /**
   * @template {keyof (M & import('./worker.mjs').CommonMethods) & string} K
   * @param {K} method
   * @param {Parameters<(M & import('./worker.mjs').CommonMethods)[K]>} args
   * @returns {Promise<Awaited<ReturnType<(M & import('./worker.mjs').CommonMethods)[K]>>>}
   */
  call(method, ...args) {
    const id = ++this.#lastCall;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve: /** @type {Waiting['resolve']} */ (resolve), reject });
      this.#child.send({ id, method, args }, (error) => error !== null && this.#fail(error.message));
    });
  }

  /** Ends it at once, as a crash would. */
  async kill() {
    this.#child.kill('SIGKILL');
    await this.#exited;
  }

  /** @param {Answer} answer */
  #settle({ id, result, error }) {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (error === undefined) waiting?.resolve(result);
    else waiting?.reject(new Error(`${this.#name}: ${error}`));
  }

  /** @param {string} reason */
  #fail(reason) {
    for (const { reject } of this.#waiting.values()) reject(new Error(`${this.#name} does not answer: ${reason}`));
    this.#waiting.clear();
  }
}
