import { isDeepStrictEqual } from 'node:util';
import { clusterError } from './process.mjs';

/** @typedef {import('./process.mjs').Process} Process @typedef {import('@raft/kv').KvEvent} Event */

/** The order within a revision is not compared. @param {readonly Event[]} events */
const ordered = (events) => events.toSorted((a, b) => a.version - b.version || (a.key < b.key ? -1 : 1));

/** Follows a prefix from node to node, and compares every batch with the log. */
export class Watcher {
  /** Null: it begins with the current entries. @type {number | null} */
  #from = 0;
  /** @type {Process | null} */
  #process = null;
  #abort = new AbortController();

  /** @param {import('./oracle.mjs').Oracle} oracle @param {string} prefix @param {Watcher} [lost] Resumes where it was. */
  constructor(oracle, prefix, lost) {
    if (lost !== undefined) this.#from = lost.#from;
    this.oracle = oracle;
    this.world = oracle.world;
    this.prefix = prefix;
    this.rng = oracle.world.rng.stream(`watcher ${prefix}`);
  }

  /** It mostly stays on a node that is cut off, so that it lives through a snapshot install. @param {Process} other */
  poll(other) {
    const stays = this.#process?.isRunning && this.#process.host.isMember;
    if (stays && (this.world.phase === 'liveness' || this.rng.chance(0.99))) return;
    this.#abort.abort();
    this.#abort = new AbortController();
    this.#process = other;
    this.world.coverage.watchesResumed++;
    this.world.touch(other.host, other.run);
    void this.#follow(other, this.#abort.signal);
  }

  /** At the end it must have every event. */
  problem() {
    if (!this.#process?.isRunning || !this.#process.host.isMember || this.#from === null) return null;
    const [missing] = this.oracle.eventsIn(this.#from, this.#process.machine.lastIndex, this.prefix);
    return missing === undefined ? null : `the watcher of '${this.prefix}' never got ${JSON.stringify(missing)}`;
  }

  /** @param {Process} process @param {AbortSignal} signal */
  async #follow(process, signal) {
    const { prefix, world } = this;
    const { machine } = process;
    let restores = machine.restores;
    try {
      const start = this.#from === null ? { initial: true } : { from: this.#from };
      for await (const { events, index } of process.kv.watchBatches({ prefix, signal, ...start })) {
        if (signal.aborted || process.run.dead) return;
        this.#compare(events, index);
        if (machine.restores > restores) world.coverage.watchesAcrossSnapshot++;
        restores = machine.restores;
        if (world.phase === 'safety' && this.rng.chance(0.02)) await process.sleep(this.rng.scaled(10, 10_000));
      }
    } catch (error) {
      if (signal.aborted || process.run.dead) return;
      const { code, details } = clusterError(error);
      this.#process = null;
      if (code !== 'RAFT_COMPACTED') return;
      if (this.#from !== null && this.#from >= Number(details.oldestRevision)) {
        world.violate(
          'watches equal the log',
          `revision ${this.#from} is reported as compacted, but is in the history`,
        );
      }
      world.coverage.watchesCompacted++;
      this.#from = null;
    }
  }

  /** @param {readonly Event[]} events @param {number} index */
  #compare(events, index) {
    const { oracle, prefix, world } = this;
    if (this.#from !== null && this.#from <= oracle.restoredIndex)
      world.violate('watches equal the log', `a watch goes on from revision ${this.#from} of the lost cluster`);
    const current = () => oracle.stateAt(index).filter(({ key }) => key.startsWith(prefix));
    const expected =
      this.#from === null
        ? current().map(({ key, value, version }) => ({ type: /** @type {const} */ ('put'), key, value, version }))
        : oracle.eventsIn(this.#from, index, prefix);
    const isInOrder = this.#from === null || events.every(({ version }, i) => version >= (events[i - 1]?.version ?? 0));
    if (!isInOrder || !isDeepStrictEqual(ordered(events), ordered(expected))) {
      const what = `from ${this.#from} to ${index} a watcher got ${JSON.stringify(events)}, not ${JSON.stringify(expected)}`;
      world.violate('watches equal the log', what);
    }
    world.coverage.watchEvents += events.length;
    this.#from = index + 1;
  }
}
