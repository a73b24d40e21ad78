import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { type ChildTask, taskVariable } from './child-process.js';
import type { ChildScript } from './subject.js';

/** The child program in a worker thread of this process. */
export class StorageThread {
  /** Rejects if the thread fails first. */
  readonly firstLine: Promise<string>;
  readonly ended: Promise<unknown>;
  readonly #worker: Worker;

  constructor({ script, args = [] }: ChildScript, task: ChildTask) {
    const env = { ...process.env, [taskVariable]: task };
    this.#worker = new Worker(script, { argv: [...args], execArgv: [], env, stdin: true });
    this.firstLine = once(this.#worker, 'message').then(String);
    this.ended = new Promise((resolve) => this.#worker.once('exit', resolve));
  }

  /** Stops the thread wherever it is. */
  async terminate(): Promise<void> {
    await this.#worker.terminate();
  }

  /** Asks the thread to close its store and end, and waits for it. */
  async end(): Promise<void> {
    this.#worker.stdin?.end();
    await this.ended;
  }
}
