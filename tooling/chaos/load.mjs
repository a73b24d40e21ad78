import { setTimeout as sleep } from 'node:timers/promises';
import { HistoryRecorder } from '@raft/testing/linearizability';
import { eventually } from './cluster.mjs';
import { lostWrites } from './judge.mjs';

/** @typedef {import('./node-process.mjs').NodeProcess} NodeProcess */

const CLIENTS_PER_NODE = 2;
/** The contended key changes after this many operations, which keeps each search of the checker small. */
const OPERATIONS_PER_KEY = 60;

/** Clients that contend for one key at a time, and write keys that are never overwritten, by which a loss shows. */
export class Load {
  /** @type {HistoryRecorder<import('./judge.mjs').Input, import('./judge.mjs').Output>} */
  recorder = new HistoryRecorder();
  /** Acknowledged writes that the cluster must hold. @type {import('./judge.mjs').Entry[]} */
  ledger = [];
  /** A restore begins a new epoch. @type {import('./judge.mjs').Epoch} */
  epoch = { leaders: [], uuids: new Set() };
  epochs = [this.epoch];
  #operations = 0;
  #values = 0;
  #lastRead = 0;
  #isRunning = false;
  /** @type {Promise<void>[]} */
  #clients = [];

  /** @param {import('./plan.mjs').Dice} dice */
  constructor(dice) {
    this.dice = dice;
  }

  /** @param {NodeProcess[]} nodes */
  start(nodes) {
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#clients = nodes.flatMap((node) => Array.from({ length: CLIENTS_PER_NODE }, () => this.#client(node)));
  }

  async stop() {
    this.#isRunning = false;
    await Promise.all(this.#clients);
  }

  /** Begins a history on new keys, from a backup that holds the first `kept` writes of the ledger. @param {number} kept */
  beginEpoch(kept) {
    this.ledger.length = kept;
    this.epoch = { leaders: [], uuids: new Set() };
    this.epochs.push(this.epoch);
  }

  /** Milliseconds until a write that begins from now on is acknowledged. @param {NodeProcess[]} nodes */
  async timeToWrite(nodes) {
    const startedAt = performance.now();
    let writtenAt = Number.POSITIVE_INFINITY;
    await eventually('a write succeeds after the heal', async () => {
      for (const node of nodes)
        void this.#append(node).then((ok) => {
          if (ok) writtenAt = Math.min(writtenAt, performance.now());
        });
      return Number.isFinite(writtenAt);
    });
    return Math.round(writtenAt - startedAt);
  }

  /** Throws unless the node holds every acknowledged write. @param {NodeProcess} node */
  async audit(node) {
    const expected = [...this.ledger];
    const found = await eventually(`${node.id} is read`, async () => (await node.call('scan', ['ledger/'])).value);
    const lost = lostWrites(expected, found);
    if (lost.length > 0)
      throw new Error(`${lost.length} acknowledged writes are lost or changed on ${node.id}, first ${lost[0]?.key}`);
  }

  /** @param {NodeProcess} node */
  async #client(node) {
    while (this.#isRunning) {
      if (node.isUp) await (this.dice.int(4) === 0 ? this.#append(node) : this.#contend(node));
      await sleep(10 + this.dice.int(60));
    }
  }

  /** @param {NodeProcess} node */
  async #append(node) {
    const { epoch } = this;
    const value = ++this.#values;
    const key = `ledger/${value}`;
    const { value: result } = await node.call('set', [key, value]);
    if (result === undefined || epoch !== this.epoch) return false;
    this.ledger.push({ key, value, version: result.version });
    if (result.uuid !== undefined) epoch.uuids.add(result.uuid);
    return true;
  }

  /** @param {NodeProcess} node */
  async #contend(node) {
    const key = `contended/${this.epochs.length}/${Math.floor(this.#operations++ / OPERATIONS_PER_KEY)}`;
    const value = ++this.#values;
    const expected = this.#lastRead;
    const op = this.dice.pick(/** @type {const} */ (['get', 'get', 'set', 'cas']));
    if (op === 'get') {
      const pending = this.recorder.invoke(node.id, { op, key });
      const { value: found, error } = await node.call('get', [key]);
      if (error !== undefined) return pending.failed();
      if (found !== null) this.#lastRead = Number(found.value);
      return pending.ok(found === null ? undefined : { value: Number(found.value), version: found.version });
    }
    const input = op === 'set' ? { op, key, value } : { op, key, value, expected: { value: expected } };
    const pending = this.recorder.invoke(node.id, input);
    const reply = await (op === 'set' ? node.call('set', [key, value]) : node.call('cas', [key, expected, value]));
    if (reply.error !== undefined) return reply.error.indeterminate ? pending.indeterminate() : pending.failed();
    pending.ok(reply.value.ok ? { applied: true, version: reply.value.version } : { applied: false });
  }
}
