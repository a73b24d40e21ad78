import { crc32 } from 'node:zlib';
import { KvStateMachine } from '@raft/kv';

/** @typedef {import('@raft/core').EntryContext} EntryContext */

const headerBytes = 16;

/** The map, which reports every entry to the simulator's invariants and to the oracle. */
export class Machine {
  map = KvStateMachine.ownedByNode();
  version = this.map.version;
  lastIndex = 0;
  /** A hash of all results and digests so far. */
  chain = 0;
  restores = 0;
  concurrentSnapshot = true;
  versionOf = this.map.versionOf.bind(this.map);
  query = this.map.query.bind(this.map);
  openWatch = this.map.openWatch.bind(this.map);
  nextWakeTime = this.map.nextWakeTime.bind(this.map);
  digest = this.map.digest.bind(this.map);
  /** Its entry is reported by `onClock`, which follows. */
  onVersionChange = this.map.onVersionChange.bind(this.map);
  /** @type {import('@raft/base/helpers').MachineHooks} */
  raftHooks = {
    leastVersion: this.map.raftHooks.leastVersion ?? 1,
    onClock: (entry) => this.#step(entry.index, true, () => this.map.raftHooks.onClock?.(entry)),
  };

  /** @param {import('./kv.mjs').Host} host @param {import('./kv.mjs').SimulatedProcess} run @param {import('./oracle.mjs').Oracle} oracle */
  constructor(host, run, oracle) {
    this.host = host;
    this.run = run;
    this.oracle = oracle;
  }

  /** @param {import('@raft/core').AppliedEntry<import('@raft/kv').KvCommand>} entry */
  apply(entry) {
    const { host, run } = this;
    host.crashPoint('beforeApply');
    const apply = () => this.#step(entry.index, false, () => this.map.apply(entry));
    const delayMs = host.applyDelay();
    return delayMs > 0 ? new Promise((resolve) => host.post(run, delayMs, () => resolve(null))).then(apply) : apply();
  }

  /** @param {EntryContext} entry */
  onWake(entry) {
    this.host.world.coverage.wakes++;
    this.#step(entry.index, true, () => this.map.onWake(entry));
  }

  state() {
    return `${this.chain} ${this.map.digest()}`;
  }

  snapshot() {
    const header = Buffer.alloc(headerBytes);
    header.writeDoubleLE(this.chain, header.writeDoubleLE(this.lastIndex));
    return this.#stream(header, this.map.snapshot());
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

  /** @template T @param {number} index @param {boolean} isWake @param {() => T} change */
  #step(index, isWake, change) {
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
        this.oracle.applied(index, isWake, this.map);
        this.host.crashPoint('afterApply');
      }
    }
  }
}
