import { Bank } from './bank.mjs';
import { Callers } from './callers.mjs';
import { Holders } from './holders.mjs';
import { Jobs } from './jobs.mjs';
import { Pipelines } from './pipelines.mjs';
import { Process } from './process.mjs';
import { Watcher } from './watcher.mjs';

/** @typedef {import('./kv.mjs').Host} Host */

const pollMs = 500;

/** The workload: a bank, watchers, holders of leases and locks, jobs, and clients that pipeline their commands. */
export class Clients extends Callers {
  /** @type {Bank} */
  bank;
  /** @type {Jobs} */
  jobs;
  /** @type {Watcher[]} */
  watchers;
  #isLimited = false;
  /** @type {WeakMap<import('./kv.mjs').SimulatedProcess, Process>} */
  #processes = new WeakMap();

  /**
   * @param {import('./kv.mjs').World} world @param {import('./oracle.mjs').Oracle} oracle
   * @param {Clients} [lost] The clients of the cluster that this one is made from. They keep the numbers that it gave them.
   */
  constructor(world, oracle, lost) {
    super(world);
    this.oracle = oracle;
    this.bank = new Bank(oracle, lost?.bank);
    this.holders = new Holders(oracle);
    this.jobs = new Jobs(oracle, lost?.jobs);
    this.pipelines = new Pipelines(world, () => this.#follower());
    this.watchers = ['', 'bank/account/', 'resource'].map(
      (prefix, i) => new Watcher(oracle, prefix, lost?.watchers[i]),
    );
    /** Small, because snapshots travel in chunks as small as 100 bytes. */
    this.maxChanges = this.rng.pick([10, 60, 200]);
  }

  /** @override */
  start() {
    super.start();
    this.#poll();
  }

  /** @param {number} _client @param {Host} host @param {() => void} then */
  write(_client, host, then, timeoutMs = this.rng.scaled(300, 8_000)) {
    const process = this.#processOf(host);
    this.call(host, then, 'ok', async () => {
      if (this.#isLimited) return this.bank.transfer(process, timeoutMs);
      await process.kv.limitHistory({ maxChanges: this.maxChanges }, { timeoutMs });
      this.#isLimited = true;
    });
  }

  /** @param {number} _client @param {Host} host @param {() => void} then */
  read(_client, host, then, timeoutMs = this.rng.scaled(300, 8_000)) {
    const process = this.#processOf(host);
    this.call(host, then, 'reads', () => this.bank.read(process, timeoutMs, !this.isStopped));
  }

  verdict() {
    const { plan, coverage } = this.world;
    const problems = [this.bank, ...this.watchers].map((part) => part.problem());
    const isHealthy = !plan.beyondBudget && coverage.lostQuorums === 0;
    return [...problems, this.holders.problem(isHealthy), this.jobs.problem(isHealthy)].find(Boolean) ?? null;
  }

  #poll() {
    this.world.schedule(pollMs, () => {
      for (const watcher of this.watchers) {
        const host = this.someHost();
        if (host?.isMember && !host.isPaused) watcher.poll(this.#processOf(host));
      }
      const process = !this.isStopped && this.rng.chance(0.3) ? this.#follower() : null;
      if (process !== null) void this.pipelines.run(process);
      this.#poll();
    });
  }

  #follower() {
    const host = this.someHost();
    return host === null || host.leads || host.isPaused ? null : this.#processOf(host);
  }

  /** @param {Host} host */
  #processOf(host) {
    const known = host.run === null ? undefined : this.#processes.get(host.run);
    if (known !== undefined) return known;
    const process = new Process(host);
    this.#processes.set(process.run, process);
    this.holders.start(process);
    this.jobs.start(process);
    return process;
  }
}
