import { isDeepStrictEqual } from 'node:util';
import { clusterError } from './process.mjs';

/** @typedef {import('./process.mjs').Process} Process */

const prefix = 'bank/account/';
const accounts = ['a', 'b', 'c', 'd'].map((name) => prefix + name);

/** Transfers between accounts that add up to 0, and reads of the present and the past. */
export class Bank {
  #lastId = 0;
  /** The highest index that any client has seen acknowledged. */
  #acknowledged = 0;
  /** Transfers that were reported as not applied. @type {number[]} */
  #refused = [];

  /** @param {import('./oracle.mjs').Oracle} oracle @param {Bank} [lost] */
  constructor(oracle, lost) {
    if (lost !== undefined) this.#acknowledged = lost.#acknowledged;
    this.oracle = oracle;
    this.world = oracle.world;
    this.rng = oracle.world.rng.stream('bank');
  }

  /** Either computes the balances from a read that may be stale, or increments them. @param {Process} process @param {number} timeoutMs */
  async transfer({ kv, run }, timeoutMs) {
    const { rng, world } = this;
    const id = world.epoch * 1e9 + ++this.#lastId;
    const amount = rng.int(1, 50);
    const from = rng.pick(accounts);
    const moves = [
      { key: from, by: -amount },
      { key: rng.pick(accounts.filter((key) => key !== from)), by: amount },
    ];
    const read = rng.chance(0.5) ? (await kv.range({ prefix }, { consistency: 'local' })).entries : null;
    const parts = moves.map(({ key, by }) => {
      const { value = 0, version = 0 } = read?.find((entry) => entry.key === key) ?? {};
      /** @type {import('@raft/kv').KvOperation} */
      const step = read === null ? { type: 'increment', key, by } : { type: 'set', key, value: Number(value) + by };
      return { step, condition: { key, version } };
    });
    const then = [
      ...parts.map(({ step }) => step),
      /** @type {const} */ ({ type: 'set', key: 'bank/last', value: id }),
    ];
    try {
      const { ok, index } = await kv.txn(
        { if: read === null ? [] : parts.map(({ condition }) => condition), then },
        { timeoutMs },
      );
      if (run.dead) return;
      this.#acknowledged = Math.max(this.#acknowledged, index);
      world.coverage.transactions++;
      if (!ok) this.#refused.push(id);
      else if (this.oracle.transfers.get(id) !== index) {
        world.violate('acknowledged is applied', `transfer ${id} was acknowledged at ${index}, but is not there`);
      }
    } catch (error) {
      if (!clusterError(error).indeterminate && !run.dead) this.#refused.push(id);
      throw error;
    }
  }

  /** @param {Process} process @param {number} timeoutMs @param {boolean} mayFail Whether the revision may be compacted. */
  async read({ kv, run }, timeoutMs, mayFail) {
    const acknowledged = this.#acknowledged;
    const latest = await kv.revision({ timeoutMs });
    const revision = mayFail ? Math.max(0, latest - this.rng.int(0, 30)) : latest;
    const { entries } = await kv.range({ prefix, revision }, { consistency: 'local', timeoutMs });
    if (run.dead) return;
    if (latest < acknowledged)
      this.world.violate('linearizable reads', `revision ${latest} is read after ${acknowledged}`);
    const expected = this.oracle.stateAt(revision).filter(({ key }) => key.startsWith(prefix));
    if (revision >= this.oracle.restoredIndex && isDeepStrictEqual(entries, expected)) return;
    this.world.violate(
      'past reads',
      `revision ${revision} reads as ${JSON.stringify(entries)}, not ${JSON.stringify(expected)}`,
    );
  }

  problem() {
    const id = this.#refused.find((one) => this.oracle.transfers.has(one));
    return id === undefined ? null : `transfer ${id} was reported as not applied, but it was`;
  }
}
