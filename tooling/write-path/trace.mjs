import { createHash } from 'node:crypto';
import { codeOf, VirtualCluster } from './cluster.mjs';
import { Draws } from './draws.mjs';
import { faults } from './faults.mjs';
import { VirtualTime } from './virtual-time.mjs';

/** @typedef {NonNullable<import('./cluster.mjs').ClusterOptions['core']>} Core */

const ids = ['a', 'b', 'c'];
const floods = 14;
const maxMemoryBytes = 2 ** 24;
const kinds = /** @type {const} */ ([
  'plain',
  'plain',
  'plain',
  'urgent',
  'session',
  'session',
  'retry',
  'term',
  'local',
]);

/** One run: random floods of writes under random faults, with small limits. */
class Trace {
  /** One line for each message, log line and outcome. @type {string[]} */
  lines = [];
  /** @type {Record<string, import('@raft/core').ClientSession<unknown, unknown>>} */
  #sessions = {};
  #pending = 0;
  #draws;
  #cluster;

  /**
   * @param {number} seed
   * @param {Core} core
   * @param {import('@raft/core').Clock} clock
   */
  constructor(seed, core, clock) {
    const draws = new Draws(seed);
    const tuning = {
      limitApplyBacklog: seed % 2 === 1,
      maxMemoryBytes,
      maxInflightBytes: draws.one([40_000, 200_000, 2 ** 24]),
      maxPendingProposals: draws.one([100, 100_000, 100_000]),
      maxUncommittedBytes: draws.one([30_000, 2 ** 26, 2 ** 26]),
      maxBatchDelayMs: draws.one([0, 0, 3]),
      snapshotThreshold: draws.one([300, 10_000]),
      trailingLogs: 10,
      trailingBytes: 0,
      scrubBytesPerSecond: 0,
    };
    /** @param {string} id */
    const optionsOf = (id) => ({
      ...tuning,
      maxCommandBytes: draws.one([3_000, 2 ** 20, 2 ** 20]),
      logger: this.#loggerOf(id),
    });
    this.#draws = draws;
    this.#cluster = new VirtualCluster({ clock, ids, core, seed, optionsOf, delayMs: draws.one([0.3, 0.3, 5, 40]) });
    this.#cluster.onSend = (from, to, message) => {
      const numbers = Object.values(message).map((value) => (typeof value === 'number' ? value : value?.length));
      this.#note(`${from} → ${to} ${message.type} ${numbers}`);
    };
  }

  async run() {
    const cluster = this.#cluster;
    const draws = this.#draws;
    await cluster.startAll();
    for (let flood = 0; flood < floods; flood++) {
      void this.#flood(flood);
      if (draws.chance(0.6)) this.#fault(draws.one([cluster.leader, ...ids]));
      this.#note(`pending ${ids.map((id) => cluster.node(id).stats().inflightProposals)}`);
      await cluster.after(draws.one([50, 500, 3_000]));
    }
    if (draws.chance(1 / 3)) await cluster.node(cluster.leader).stop();
    await cluster.after(5_000);
    while (this.#pending > 0) await cluster.after(500);
    await cluster.stopAll();
  }

  /** @param {string} id */
  #fault(id) {
    const cluster = this.#cluster;
    const draws = this.#draws;
    const name = draws.one(
      /** @type {const} */ (['transfer', 'cut', 'drop', 'slowDisk', 'slowMachine', 'memory', 'barrier']),
    );
    if (name === 'barrier') this.#record(name, cluster.node(id).barrier());
    else if (name === 'memory') this.#record(name, this.#fillMemory(id));
    else this.#record(name, faults[name](cluster, id, draws.one([1_000, 3_000, 7_000]), draws));
  }

  /** @param {string} id */
  async #fillMemory(id) {
    const member = this.#cluster.member(id);
    member.queuedBytes = this.#draws.one([0.92, 0.97]) * maxMemoryBytes;
    await this.#cluster.after(2_500);
    member.queuedBytes = 0;
  }

  /** @param {number} flood */
  async #flood(flood) {
    const draws = this.#draws;
    const id = draws.one([this.#cluster.leader, ...ids]);
    const node = this.#cluster.node(id);
    const kind = draws.one(kinds);
    const ms = kind === 'urgent' ? 0 : draws.one([0, 0, 5, 20, 60]);
    const command = { ms, pad: 'x'.repeat(draws.one([0, 700, 700, 3_500])) };
    const timeoutMs = draws.one([500, 3_000, 8_000, 30_000]);
    const perRound = draws.one([2, 10, 60]);
    const count = Math.min(400, perRound * draws.one([1, 5, 30]));
    this.#sessions[id] ??= node.session();
    for (let sequence = 1; sequence <= count; sequence++) {
      const options = {
        plain: {},
        urgent: { urgent: true },
        term: { term: node.term },
        local: { forward: false },
        session: { session: this.#sessions[id] },
        retry: { session: { id: `~${flood}`, sequence, inOrder: true } },
      }[kind];
      this.#record(`${flood}.${sequence}`, node.apply(command, { timeoutMs, ...options }));
      if (sequence % perRound === 0) await this.#cluster.after(150);
    }
  }

  /**
   * @param {string} name
   * @param {Promise<unknown>} call
   */
  #record(name, call) {
    this.#pending++;
    void call
      .then(
        (result) => this.#note(`${name} ok ${JSON.stringify(result)}`),
        (error) => this.#note(`${name} ${codeOf(error)} ${error.message}`),
      )
      .finally(() => this.#pending--);
  }

  /**
   * @param {string} id
   * @returns {import('@raft/core').Logger}
   */
  #loggerOf(id) {
    /** @type {import('@raft/core').LogMethod} */
    const write = (_fields, message) => this.#note(`${id} logs ${message}`);
    const logger = { trace() {}, debug() {}, info: write, warn: write, error: write, child: () => logger };
    return logger;
  }

  /** @param {string} text */
  #note(text) {
    this.lines.push(`${this.#cluster.clock.now()} ${text}`);
  }
}

/**
 * Every message, log line and outcome of one seed, each with its virtual time.
 * @param {number} seed
 * @param {Core} core
 */
export async function traceOf(seed, core) {
  const time = new VirtualTime();
  const trace = new Trace(seed, core, time.clock);
  await time.run(() => trace.run());
  return trace.lines;
}

/** @param {readonly string[]} lines */
export function hashOf(lines) {
  return createHash('sha256').update(lines.join('\n')).digest('hex').slice(0, 16);
}
