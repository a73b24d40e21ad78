import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { goldenNode, storageOf } from './stores.mjs';

/** @typedef {{ items: unknown[], index: number }} State */

/** A persistent state machine that lists its commands. It writes its file only at a checkpoint or a restore. */
class PersistentList {
  /** @param {string} file */
  constructor(file) {
    this.file = file;
    /** @type {State} */
    this.state = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { items: [], index: 0 };
  }

  /** @param {import('@raft/core').AppliedEntry<unknown>} entry */
  apply({ command, index }) {
    this.state.index = index;
    return this.state.items.push(command);
  }

  query() {
    return [...this.state.items];
  }

  lastApplied() {
    return this.state.index;
  }

  /** @param {number} index */
  persistThrough(index) {
    this.state.index = index;
    const text = JSON.stringify(this.state);
    writeFileSync(this.file, text);
    return { bytes: text.length };
  }

  async *snapshot() {
    yield Buffer.from(JSON.stringify(this.state));
  }

  /** @param {AsyncIterable<Uint8Array>} snapshot */
  async restore(snapshot) {
    this.state = /** @type {State} */ (await json(snapshot));
    this.persistThrough(this.state.index);
  }
}

/**
 * The golden node that takes checkpoints. Its store and its state machine's `list.json` are in `folder`.
 * @param {import('./checkout.mjs').Loader} load
 * @param {string} folder
 */
export async function listNode(load, folder) {
  const storage = await storageOf(load, { name: 'list', engine: 'sqlite', encrypted: false }, folder);
  // The casts are needed because `goldenNode` has the types of the map.
  const stateMachine = /** @type {never} */ (new PersistentList(join(folder, 'list.json')));
  return /** @type {import('@raft/core').RaftNode} */ (await goldenNode(load, storage, { stateMachine }));
}
