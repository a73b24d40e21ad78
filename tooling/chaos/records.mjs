import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const parent = fileURLToPath(new URL('../../.cache/chaos', import.meta.url));

/** The files for diagnosing a run. Logs and schedule are written as they happen, so they survive an interruption. */
export class Records {
  /** @param {number} seed */
  constructor(seed) {
    mkdirSync(parent, { recursive: true });
    this.folder = mkdtempSync(join(parent, `seed-${seed}-`));
  }

  /** @param {string} id */
  logOf(id) {
    return join(this.folder, `${id}.log`);
  }

  /** @param {string} event */
  note(event) {
    appendFileSync(join(this.folder, 'schedule.log'), `${new Date().toISOString()} ${event}\n`);
  }

  /** @param {string} name @param {unknown} value */
  save(name, value) {
    writeFileSync(join(this.folder, name), JSON.stringify(value));
  }

  /** @param {import('./node-process.mjs').NodeProcess} node @param {import('./stores.mjs').Stores} stores */
  async copyData(node, stores) {
    if (await stores.hasData(node)) await stores.copy(node, join(this.folder, 'data', node.id));
  }

  remove() {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
