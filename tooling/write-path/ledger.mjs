import { codeOf, VirtualCluster } from './cluster.mjs';
import { Draws } from './draws.mjs';
import { faults } from './faults.mjs';
import { brokenRules } from './ledger-rules.mjs';

/** @typedef {import('./ledger-rules.mjs').Call} Call */
/** @typedef {{ apply(command: unknown, options: import('@raft/core').ApplyOptions): Promise<{ value: unknown }> }} Target */
/** @typedef {Target & { close(options: { timeoutMs: number }): Promise<unknown> }} Client */
/** A client of these members. With several, it follows the leader. @typedef {(cluster: VirtualCluster, ids: readonly string[]) => Promise<Client>} Connect */
/** @typedef {{ kind: 'node' | 'session' | 'local client' | 'remote client', id: string, target(): Target }} Caller */

const faultNames = /** @type {(keyof typeof faults)[]} */ (Object.keys(faults));

/**
 * One seed of the ledger test: callers of every kind send numbered commands under random faults. Odd seeds have bursts.
 * In even seeds every member writes steadily, while members with a backlog are cut off and overtaken by snapshots.
 */
export class LedgerRun {
  /** The faults so far, for the report of a failure. @type {string[]} */
  story = [];
  /** @type {Call[]} */
  calls = [];
  /** @type {Client[]} */
  #clients = [];
  /** The members that a fault has stopped. @type {Set<string>} */
  #down = new Set();
  #pausedMs = 0;
  #isSteady;
  #commandMs;
  #draws;
  #cluster;
  #connect;

  /**
   * @param {number} seed
   * @param {import('@raft/core').Clock} clock
   * @param {Connect} connect
   */
  constructor(seed, clock, connect) {
    const draws = new Draws(seed);
    const tuning = {
      limitApplyBacklog: draws.chance(0.4),
      maxInflightBytes: draws.one([16_384, 65_536, 2 ** 24]),
      maxPendingProposals: draws.one([50, 300, 100_000, 100_000]),
      trailingLogs: draws.one([0, 10, 10_000]),
      snapshotThreshold: draws.one([100, 10_000]),
      snapshotMinBytes: 0,
      maxAppendBytes: 16_384,
      maxCommandBytes: 8_192,
    };
    this.#isSteady = seed % 2 === 0;
    this.#commandMs = draws.one(this.#isSteady ? [20, 40] : [0, 1, 5, 20, 50]);
    const ids = [...(this.#isSteady || draws.chance(0.75) ? 'abc' : 'abcde')];
    const delayMs = draws.one([0.3, 0.3, 5, 60]);
    this.#cluster = new VirtualCluster({ clock, ids, seed, delayMs, optionsOf: () => tuning });
    for (const id of ids) {
      this.#cluster.slowness[id] = draws.one([1, 1, 1, 4]);
      this.#cluster.member(id).syncMs = draws.one([1, 2, 2, 20]);
    }
    this.#draws = draws;
    this.#connect = connect;
  }

  /** Returns the rules that were broken. */
  async run() {
    const cluster = this.#cluster;
    await cluster.startAll();
    try {
      const callers = await this.#makeCallers();
      const loads = callers.map((caller) => (this.#isSteady ? this.#sendSteadily(caller) : this.#sendBursts(caller)));
      await Promise.all([this.#injectFaults(), ...loads]);
      for (let waits = 0; waits < 240 && this.calls.some(({ code }) => code === null); waits++)
        await cluster.after(500);
      const unserved = await this.#checkServed(callers);
      const ledger = cluster.applied.a ?? [];
      const differing = cluster.ids.filter((id) => `${cluster.applied[id]}` !== `${ledger}`);
      const counting = cluster.ids.filter((id) => cluster.node(id).stats().inflightProposals !== 0);
      return [
        ...brokenRules(this.calls, ledger, this.#pausedMs),
        ...unserved,
        ...differing.map((id) => `the ledger of ${id} differs from that of a`),
        ...counting.map((id) => `${id} still counts pending commands`),
      ];
    } finally {
      await Promise.all(this.#clients.map((client) => client.close({ timeoutMs: 1 })));
      await cluster.stopAll();
    }
  }

  async #makeCallers() {
    const draws = this.#draws;
    const { ids } = this.#cluster;
    /** @type {Caller['kind'][]} */
    const kinds = ['node', 'session', 'local client', this.#isSteady ? 'session' : 'remote client'];
    const members = this.#isSteady ? ids : ids.slice(0, draws.one([1, 2, 3])).map(() => draws.one(['a', 'a', ...ids]));
    return Promise.all(members.map((id) => this.#makeCaller(draws.one(kinds), id)));
  }

  /**
   * @param {Caller['kind']} kind
   * @param {string} id
   * @returns {Promise<Caller>}
   */
  async #makeCaller(kind, id) {
    const cluster = this.#cluster;
    if (kind === 'node') return { kind, id, target: () => cluster.node(id) };
    if (kind === 'session') {
      /** A restarted member is a new node, which needs a new session. @type {Map<object, Target>} */
      const sessions = new Map();
      const target = () => {
        const node = cluster.node(id);
        const session = sessions.get(node) ?? node.session();
        sessions.set(node, session);
        return session;
      };
      return { kind, id, target };
    }
    const client = await this.#connect(cluster, kind === 'local client' ? [id] : cluster.ids);
    this.#clients.push(client);
    return { kind, id, target: () => client };
  }

  /**
   * @param {Caller} caller
   * @param {Omit<import('./cluster.mjs').Command, 'n'>} command
   * @param {import('@raft/core').ApplyOptions & { timeoutMs: number }} options
   */
  async #send(caller, command, options) {
    const { clock } = this.#cluster;
    const target = caller.target();
    const { urgent: isUrgent = false, timeoutMs } = options;
    /** @type {Call} */
    const call = {
      n: this.calls.length,
      kind: caller.kind,
      target,
      isUrgent,
      timeoutMs,
      code: null,
      value: null,
      tookMs: 0,
    };
    const startedAt = clock.now();
    this.calls.push(call);
    try {
      call.value = (await target.apply({ ...command, n: call.n }, options)).value;
      call.code = 'ok';
    } catch (error) {
      call.code = codeOf(error);
    }
    call.tookMs = clock.now() - startedAt;
    return call;
  }

  /** @param {Caller} caller */
  async #sendSteadily(caller) {
    const draws = this.#draws;
    const timeoutMs = draws.one([5_000, 8_000, 12_000, 60_000, 60_000]);
    const pad = 'x'.repeat(draws.one([0, 300]));
    const gapMs = draws.one([80, 300]);
    const backlog = draws.one([0, 60, 150]);
    for (let i = 0; i < backlog; i++) void this.#send(caller, { ms: this.#commandMs, pad }, { timeoutMs });
    for (let sentMs = 0; sentMs < 14_000; sentMs += gapMs) {
      void this.#send(caller, { ms: draws.one([0, this.#commandMs]), pad }, { timeoutMs, urgent: draws.chance(0.05) });
      await this.#cluster.after(gapMs);
    }
  }

  /** @param {Caller} caller */
  async #sendBursts(caller) {
    const draws = this.#draws;
    for (let left = draws.one([1, 2, 3]); left > 0; left--) {
      await this.#cluster.after(draws.between(0, 4_000));
      const total = draws.one([20, 20, 100, 100, 400, 400, 1_300]);
      const perStep = Math.ceil(total / draws.one([1, 1, 10, 50]));
      const timeoutMs = draws.one([500, 2_000, 5_000, 10_000, 30_000, 60_000]);
      const pad = 'x'.repeat(draws.one([0, 0, 200, 2_000]));
      const isMixed = draws.chance(0.3);
      for (let sent = 1; sent <= total; sent++) {
        const ms = this.#commandMs * (isMixed ? draws.one([0, 1, 1, 5]) : 1);
        void this.#send(
          caller,
          { ms, pad },
          { timeoutMs, ...(isMixed && draws.chance(0.15) && this.#rareOption(caller)) },
        );
        if (sent % perStep === 0) await this.#cluster.after(100);
      }
    }
  }

  /** @param {Caller} caller */
  #rareOption({ id }) {
    const aborted = new AbortController();
    void this.#cluster.after(this.#draws.between(1, 3_000)).then(() => aborted.abort(new Error('the caller has left')));
    return this.#draws.one([
      { urgent: true },
      { timeoutMs: 300 },
      { signal: aborted.signal },
      { term: this.#cluster.node(id).term },
    ]);
  }

  async #injectFaults() {
    const cluster = this.#cluster;
    const draws = this.#draws;
    for (let left = this.#isSteady ? 2 : 0; left > 0; left--) {
      await cluster.after(draws.between(100, 1_500));
      const id = draws.one([cluster.leader, ...cluster.ids]);
      const ms = draws.between(2_000, 8_000);
      if (draws.chance(1 / 3)) await this.#inject('hang', id, 4_500);
      if (draws.chance(0.5)) void cluster.after(ms - 500).then(() => this.#inject('snapshots', id, 0));
      await this.#inject(draws.chance(0.7) ? 'cut' : 'deaf', id, ms);
    }
    const running = [];
    for (let left = draws.one(this.#isSteady ? [0, 1] : [0, 1, 2, 4, 6]); left > 0; left--) {
      await cluster.after(draws.between(100, 4_000));
      const name = draws.one(/** @type {typeof faultNames} */ (['transfer', 'transfer', ...faultNames]));
      const id = draws.one([cluster.leader, cluster.leader, ...cluster.ids]);
      running.push(this.#inject(name, id, draws.one([300, 1_500, 3_000, 6_000, 15_000])));
    }
    await Promise.all(running);
  }

  /**
   * @param {keyof typeof faults} name
   * @param {string} id
   * @param {number} ms
   */
  async #inject(name, id, ms) {
    if (this.#down.has(id)) return;
    const cluster = this.#cluster;
    const stops = name === 'kill' || name === 'stop';
    this.story.push(`at ${Math.round(cluster.clock.now())} ms: ${name} of ${id} for ${Math.round(ms)} ms`);
    if (name === 'pause') this.#pausedMs += ms;
    if (stops) this.#down.add(id);
    await faults[name](cluster, id, ms, this.#draws).catch((error) => {
      // A transfer may well fail amid other faults.
      if (name !== 'transfer') throw error;
    });
    if (stops) this.#down.delete(id);
  }

  /**
   * Once the faults and the backlog are over, every caller must be served.
   * @param {readonly Caller[]} callers
   */
  async #checkServed(callers) {
    const cluster = this.#cluster;
    for (const id of cluster.ids) cluster.member(id).hangMs = 0;
    await this.#catchUp();
    await cluster.after(2_000);
    await this.#catchUp();
    const calls = await Promise.all(callers.map((caller) => this.#send(caller, {}, { timeoutMs: 10_000 })));
    await this.#catchUp();
    return calls
      .filter(({ code }) => code !== 'ok')
      .map(({ kind, code }) => `after the faults, a ${kind} gets ${code}`);
  }

  async #catchUp() {
    for (const id of this.#cluster.ids) {
      const barrier = () => this.#cluster.node(id).barrier({ timeoutMs: 400_000 });
      // A leader that has just been replaced can fail a barrier.
      await barrier().catch(barrier).catch(barrier);
    }
  }
}
