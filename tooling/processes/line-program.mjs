import { createInterface } from 'node:readline';
import { Program } from './program.mjs';

/** A program of any language that answers each line of JSON with one line of JSON. */
export class LineProgram extends Program {
  /** @type {((answer: string | Error) => void)[]} */
  #waiting = [];

  /** @param {string} file @param {string[]} args */
  constructor(file, args) {
    super(file, args, { stdio: ['pipe', 'pipe', 'inherit'] });
    const input = /** @type {import('node:stream').Readable} */ (this.child.stdout);
    createInterface({ input }).on('line', (line) => this.#waiting.shift()?.(line));
    void this.exited.then(({ code, signal }) => {
      for (const settle of this.#waiting.splice(0)) settle(new Error(`${file} ended with ${signal ?? `code ${code}`}`));
    });
  }

  /** @param {Record<string, unknown>} request @returns {Promise<unknown>} */
  ask(request) {
    return new Promise((resolve, reject) => {
      this.#waiting.push((answer) => (answer instanceof Error ? reject(answer) : resolve(JSON.parse(answer))));
      this.child.stdin?.write(`${JSON.stringify(request)}\n`);
    });
  }
}
