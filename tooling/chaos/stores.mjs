import { cpSync, existsSync, rmSync } from 'node:fs';

/** @typedef {import('./node-process.mjs').NodeProcess} NodeProcess */
/**
 * Where the nodes keep their data, and what an operator can do with those of a stopped node.
 * @typedef {Folders | import('./databases.mjs').Databases} Stores
 */

/** Embedded stores, each in its node's data directory. */
export class Folders {
  /** @param {string} type */
  constructor(type) {
    this.type = type;
  }

  /** The `storage` group of a configuration. @param {number} _slot */
  configOf(_slot) {
    return { type: this.type };
  }

  /** @param {NodeProcess} node */
  async hasData({ data }) {
    return existsSync(data);
  }

  /** @param {NodeProcess} node */
  async wipe({ data }) {
    rmSync(data, { recursive: true, force: true });
  }

  /** @param {NodeProcess} node @param {string} folder */
  async copy({ data }, folder) {
    cpSync(data, folder, { recursive: true });
  }

  /** @param {NodeProcess} node Its data are wiped. @param {string} folder */
  async putBack({ data }, folder) {
    cpSync(folder, data, { recursive: true });
  }
}
