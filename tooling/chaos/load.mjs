import { setTimeout as sleep } from 'node:timers/promises';
import { HistoryRecorder } from '@raft/testing/linearizability';
import { until } from '../processes/until.mjs';
import { Jobs } from './jobs.mjs';
import { lostWrites } from './judge.mjs';
import { Recipes } from './recipes.mjs';

/** @typedef {import('./node-process.mjs').NodeProcess} NodeProcess */

const CLIENTS_PER_NODE = 2;
/** The contended key changes after this many operations, which keeps each search of the checker small. */
const OPERATIONS_PER_KEY = 60;
/** Or after this many indeterminate writes: each one can double the search. */
const INDETERMINATE_PER_KEY = 3;

/** Clients that contend for one key at a time, and also write unique keys to detect lost writes. */
export class Load {
  /** @type {HistoryRecorder<import('./judge.mjs').Input, import('./judge.mjs').Output>} */
  recorder = new HistoryRecorder();
  /** Acknowledged writes that the cluster must hold. @type {import('./judge.mjs').Entry[]} */
  ledger = [];
  /** Keys whose write was reported as not applied, which the cluster must not hold. @type {Set<string>} */
  rejected = new Set();
  /** The keys of the ledger are grouped by round, so that a round can be audited by itself. */
  round = 0;
  /** A restore begins a new epoch. @type {import('./judge.mjs').Epoch} */
  epoch = { leaders: [], uuids: new Set() };
  epochs = [this.epoch];
  #key = { number: 0, operations: 0, indeterminate: 0 };
  #values = 0;
  #lastRead = 0;
  #isRunning = false;
  /** @type {Promise<void>[]} */
  #clients = [];
  /** @type {Set<Promise<unknown>>} */
  #appends = new Set();

  /** @param {import('./plan.mjs').Dice} dice */
  constructor(dice) {
    this.dice = dice;
    this.recipes = new Recipes(dice);
    this.jobs = new Jobs(dice);
  }

  /** @param {NodeProcess[]} nodes */
  start(nodes) {
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#clients = nodes.flatMap((node) => Array.from({ length: CLIENTS_PER_NODE }, () => this.#client(node)));
    this.#clients.push(...nodes.map((node) => this.#useRecipes(node)));
    this.#clients.push(...nodes.map((node) => this.#pushJobs(node)));
  }

  async stop() {
    this.#isRunning = false;
    await Promise.all([...this.#clients, ...this.#appends]);
  }

  /** How many writes of the ledger and how many jobs are acknowledged. */
  acknowledged() {
    return { writes: this.ledger.length, jobs: this.jobs.pushed.length };
  }

  /** Begins a history on new keys, from a backup that holds what was acknowledged before it. @param {{ writes: number, jobs: number }} kept */
  beginEpoch(kept) {
    this.ledger.length = kept.writes;
    this.jobs.beginEpoch(kept.jobs);
    this.#nextKey();
    this.epoch = { leaders: [], uuids: new Set() };
    this.epochs.push(this.epoch);
  }

  /** Milliseconds until a write that begins from now on is acknowledged. @param {NodeProcess[]} nodes */
  async timeToWrite(nodes) {
    const startedAt = performance.now();
    let writtenAt = Number.POSITIVE_INFINITY;
    await until('a write succeeds after the heal', async () => {
      for (const node of nodes)
        void this.append(node).then(({ value }) => {
          if (value) writtenAt = Math.min(writtenAt, performance.now());
        });
      return Number.isFinite(writtenAt);
    });
    return Math.round(writtenAt - startedAt);
  }

  /**
   * Throws unless the node holds every acknowledged write and no rejected one.
   * @param {NodeProcess} node
   * @param {number} [round] Only the writes of this round.
   */
  async audit(node, round) {
    const prefix = round === undefined ? 'ledger/' : `ledger/${round}/`;
    const expected = this.ledger.filter(({ key }) => key.startsWith(prefix));
    const found = await until(`${node.id} is read`, async () => (await node.call('scan', [prefix], 60_000)).value);
    const lost = lostWrites(expected, found);
    if (lost.length > 0)
      throw new Error(`${lost.length} acknowledged writes are lost or changed on ${node.id}, first ${lost[0]?.key}`);
    const applied = found.find(({ key }) => this.rejected.has(key));
    if (applied) throw new Error(`the write of ${applied.key} was reported as not applied, but ${node.id} has it`);
    await this.recipes.auditWatch(node, expected.at(-1)?.version ?? 0);
  }

  /** Writes a new key of the ledger. @param {NodeProcess} node */
  async append(node) {
    const { epoch } = this;
    const value = ++this.#values;
    const key = `ledger/${this.round}/${value}`;
    const call = node.call('set', [key, value]);
    this.#appends.add(call);
    const reply = await call;
    this.#appends.delete(call);
    if (reply.error?.indeterminate === false) this.rejected.add(key);
    if (reply.value !== undefined && epoch === this.epoch) {
      this.ledger.push({ key, value, version: reply.value.version });
      if (reply.value.uuid !== undefined) epoch.uuids.add(reply.value.uuid);
    }
    return reply;
  }

  /** @param {NodeProcess} node */
  async #client(node) {
    while (this.#isRunning) {
      if (node.isUp) await (this.dice.int(4) === 0 ? this.append(node) : this.#contend(node));
      await sleep(10 + this.dice.int(60));
    }
  }

  /** @param {NodeProcess} node */
  async #useRecipes(node) {
    while (this.#isRunning) {
      if (node.isUp) await this.recipes.step(node, this.epochs.length);
      await sleep(20 + this.dice.int(150));
    }
  }

  /** @param {NodeProcess} node */
  async #pushJobs(node) {
    while (this.#isRunning) {
      if (node.isUp) await this.jobs.step(node);
      await sleep(50 + this.dice.int(300));
    }
  }

  #nextKey() {
    this.#key = { number: this.#key.number + 1, operations: 0, indeterminate: 0 };
  }

  /** @param {NodeProcess} node */
  async #contend(node) {
    if (this.#key.operations >= OPERATIONS_PER_KEY || this.#key.indeterminate >= INDETERMINATE_PER_KEY) this.#nextKey();
    const current = this.#key;
    current.operations++;
    const op = this.dice.pick(/** @type {const} */ (['get', 'get', 'set', 'cas']));
    // Some reads return to a recent key, and show what became of its last writes.
    const age = op === 'get' && this.dice.int(4) === 0 ? 1 + this.dice.int(4) : 0;
    const key = `contended/${this.epochs.length}/${current.number - age}`;
    const value = ++this.#values;
    const expected = this.#lastRead;
    if (op === 'get') {
      const pending = this.recorder.invoke(node.id, { op, key });
      const { value: found, error } = await node.call('get', [key]);
      if (error !== undefined) return pending.failed();
      if (found !== null && age === 0) this.#lastRead = Number(found.value);
      return pending.ok(found === null ? undefined : { value: Number(found.value), version: found.version });
    }
    const input = op === 'set' ? { op, key, value } : { op, key, value, expected: { value: expected } };
    const pending = this.recorder.invoke(node.id, input);
    const reply = await (op === 'set' ? node.call('set', [key, value]) : node.call('cas', [key, expected, value]));
    if (reply.error?.indeterminate) current.indeterminate++;
    if (reply.error !== undefined) return reply.error.indeterminate ? pending.indeterminate() : pending.failed();
    pending.ok(reply.value.ok ? { applied: true, version: reply.value.version } : { applied: false });
  }
}
