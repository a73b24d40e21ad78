import { appendFileSync, cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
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

  /** @param {{ id: string, data: string }} node */
  copyData({ id, data }) {
    if (existsSync(data)) cpSync(data, join(this.folder, 'data', id), { recursive: true });
  }

  remove() {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
