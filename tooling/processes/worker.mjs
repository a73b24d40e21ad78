import { fileURLToPath } from 'node:url';
import { Program } from './program.mjs';

/**
 * @typedef {import('./serve.mjs').Methods} Methods
 * @typedef {import('./serve.mjs').Failure} Failure
 * @typedef {object} WorkerOptions
 * @property {string} [execPath] of Node. Default: this process's
 * @property {string[]} [execArgv]
 * @property {Record<string, string>} [env] is added to this process's
 * @property {number} [log] a file descriptor for its output. Default: this process's output
 */
/**
 * @template T
 * @typedef {{ value: T, error?: undefined } | { value?: undefined, error: Failure }} Reply
 */

/**
 * A Node program whose methods are called over IPC; see `serve`.
 * @template {Methods} M
 */
export class Worker extends Program {
  /** Gets what the program passes to `notify`. @type {(notice: Record<string, unknown>) => void} */
  onNotice = () => {};
  #lastId = 0;
  /** @type {Map<number, (reply: Reply<unknown>) => void>} */
  #pending = new Map();

  /** @param {string} name for messages @param {URL} program @param {WorkerOptions} [options] */
  constructor(name, program, { execPath = process.execPath, execArgv = [], env = {}, log } = {}) {
    super(execPath, [...execArgv, fileURLToPath(program)], {
      env: { ...process.env, ...env },
      stdio: ['ignore', log ?? 'inherit', log ?? 'inherit', 'ipc'],
    });
    this.name = name;
    this.child.on('message', (/** @type {import('./serve.mjs').Message} */ message) => {
      if ('notice' in message) this.onNotice(message.notice);
      else this.#pending.get(message.id)?.(message.reply);
    });
    void this.exited.then(({ code, signal }) => {
      const message = `the process ended with ${signal ?? `code ${code}`}`;
      for (const settle of this.#pending.values()) settle({ error: { code: 'EXITED', message, indeterminate: true } });
    });
  }

  /**
   * Rejects when the method throws or the process ends.
   * @template {keyof M & string} K
   * @param {K} method
   * @param {Parameters<M[K]>} args
   * @returns {Promise<Awaited<ReturnType<M[K]>>>}
   */
  async call(method, ...args) {
    const reply = await this.attempt(method, args);
    if (reply.error !== undefined) throw new Error(`${this.name}: ${reply.error.details ?? reply.error.message}`);
    return reply.value;
  }

  /**
   * A call that is expected to fail at times. Never rejects.
   * @template {keyof M & string} K
   * @param {K} method
   * @param {Parameters<M[K]>} args
   * @param {number} [timeoutMs]
   * @returns {Promise<Reply<Awaited<ReturnType<M[K]>>>>}
   */
  async attempt(method, args, timeoutMs) {
    if (!this.isRunning) return { error: { code: 'DOWN', message: 'the process is down', indeterminate: false } };
    const id = ++this.#lastId;
    // If the channel has closed, the exit settles the call.
    this.child.send({ id, method, args }, () => {});
    return new Promise((resolve) => {
      const settle = (/** @type {Reply<unknown>} */ reply) => {
        clearTimeout(timer);
        this.#pending.delete(id);
        resolve(/** @type {Reply<Awaited<ReturnType<M[K]>>>} */ (reply));
      };
      const error = { code: 'NO_REPLY', message: `${this.name} did not reply`, indeterminate: true };
      const timer = timeoutMs === undefined ? undefined : setTimeout(settle, timeoutMs, { error });
      this.#pending.set(id, settle);
    });
  }
}
