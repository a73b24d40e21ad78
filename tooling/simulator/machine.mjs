import { crc32 } from 'node:zlib';

/** @typedef {import('@raft/core').EntryContext} EntryContext */

const headerBytes = 16;

/**
 * The map, alone or with other state machines. It reports every entry to the simulator's invariants and to the oracle.
 * @template {import('@raft/kv').KvStateMachine | import('./definition.mjs').MapWithMachines} [M=import('@raft/kv').KvStateMachine]
 */
export class Machine {
  lastIndex = 0;
  /** A hash of all results and digests so far. */
  chain = 0;
  restores = 0;
  concurrentSnapshot = true;

  /**
   * @param {import('./kv.mjs').Host} host @param {import('./kv.mjs').SimulatedProcess} run
   * @param {{ applied(entry: EntryContext, isWake: boolean, map: M): void, restored(index: number, map: M): void }} oracle
   * @param {M} map
   */
  constructor(host, run, oracle, map) {
    this.host = host;
    this.run = run;
    this.oracle = oracle;
    this.map = map;
    this.version = map.version;
    this.versionOf = map.versionOf.bind(map);
    this.query = map.query.bind(map);
    this.openWatch = map.openWatch.bind(map);
    this.nextWakeTime = map.nextWakeTime.bind(map);
    this.digest = map.digest.bind(map);
    /** Its entry is reported by `onClock`, which follows. */
    this.onVersionChange = map.onVersionChange.bind(map);
    /** @type {import('@raft/base/internal').MachineHooks} */
    this.raftHooks = {
      leastVersion: map.raftHooks.leastVersion ?? 1,
      onClock: (entry) => this.#step(entry, true, () => map.raftHooks.onClock?.(entry)),
    };
  }

  /** @param {import('@raft/core').AppliedEntry<import('@raft/kv').KvCommand>} entry */
  apply(entry) {
    const { host, run } = this;
    host.crashPoint('beforeApply');
    const apply = () => this.#step(entry, false, () => this.map.apply(entry));
    const delayMs = host.applyDelay();
    return delayMs > 0 ? new Promise((resolve) => host.post(run, delayMs, () => resolve(null))).then(apply) : apply();
  }

  /** @param {EntryContext} entry */
  onWake(entry) {
    this.host.world.coverage.wakes++;
    // A wake-up of the map with one definition is complete when it returns its promise.
    return this.#step(entry, true, () => this.map.onWake(entry));
  }

  state() {
    return `${this.chain} ${this.map.digest()}`;
  }

  snapshot() {
    const header = Buffer.alloc(headerBytes);
    header.writeDoubleLE(this.chain, header.writeDoubleLE(this.lastIndex));
    const rest = this.map.snapshot();
    return rest instanceof Promise ? rest.then((blocks) => this.#stream(header, blocks)) : this.#stream(header, rest);
  }

  /** @param {AsyncIterable<Uint8Array>} snapshot @param {import('@raft/core').SnapshotContext} [context] */
  async restore(snapshot, context) {
    const chunks = [];
    for await (const chunk of snapshot) chunks.push(chunk);
    const bytes = Buffer.concat(chunks);
    await this.map.restore(this.#stream(bytes.subarray(headerBytes), []), context);
    this.lastIndex = bytes.readDoubleLE(0);
    this.chain = bytes.readDoubleLE(8);
    this.restores++;
    if (this.run.dead) return;
    this.host.watch.restored(this);
    if (context?.restoredIndex !== undefined) this.oracle.restored(context.restoredIndex, this.map);
  }

  /** @param {Uint8Array} first @param {AsyncIterable<Uint8Array> | Uint8Array[]} rest */
  async *#stream(first, rest) {
    yield first;
    for await (const block of rest) {
      const delayMs = this.host.snapshotDelay();
      if (delayMs > 0) await new Promise((resolve) => this.host.post(this.run, delayMs, () => resolve(null)));
      yield block;
    }
  }

  /** @template T @param {EntryContext} entry @param {boolean} isWake @param {() => T} change */
  #step(entry, isWake, change) {
    const { index } = entry;
    let outcome = 'rejected';
    try {
      const result = change();
      outcome = JSON.stringify(result);
      return result;
    } finally {
      this.lastIndex = index;
      this.chain = crc32(`${index} ${outcome} ${this.map.digest()}`, this.chain);
      if (!this.run.dead) {
        this.host.world.coverage.applies++;
        this.host.watch.restored(this);
        this.oracle.applied(entry, isWake, this.map);
        this.host.crashPoint('afterApply');
      }
    }
  }
}
