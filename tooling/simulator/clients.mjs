import { Bank } from './bank.mjs';
import { Holders } from './holders.mjs';
import { Jobs } from './jobs.mjs';
import { Pipelines } from './pipelines.mjs';
import { clusterError, Process } from './process.mjs';
import { Watcher } from './watcher.mjs';

/** @typedef {import('./kv.mjs').Host} Host */

const pollMs = 500;

/** The workload: a bank, watchers, holders of leases and locks, jobs, and clients that pipeline their commands. */
export class Clients {
  pending = 0;
  calls = 0;
  /** @type {Bank} */
  bank;
  /** @type {Jobs} */
  jobs;
  /** @type {Watcher[]} */
  watchers;
  #isStopped = false;
  #isLimited = false;
  /** @type {WeakMap<import('./kv.mjs').SimulatedProcess, Process>} */
  #processes = new WeakMap();

  /**
   * @param {import('./kv.mjs').World} world @param {import('./oracle.mjs').Oracle} oracle
   * @param {Clients} [lost] The clients of the cluster that this one is made from. They keep the numbers that it gave them.
   */
  constructor(world, oracle, lost) {
    this.world = world;
    this.oracle = oracle;
    this.rng = world.rng.stream('clients');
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

  start() {
    for (let client = 0; client < this.world.plan.clients; client++) this.#next(client);
    this.#poll();
  }

  stop() {
    this.#isStopped = true;
  }

  /** @param {number} count @param {Host | null} [host] */
  burst(count, host = this.#someHost()) {
    if (host !== null) for (let i = 0; i < count; i++) this.write(0, host, () => {});
  }

  /** @param {number} _client @param {Host} host @param {() => void} then */
  write(_client, host, then, timeoutMs = this.rng.scaled(300, 8_000)) {
    this.#call(host, then, 'ok', async (process) => {
      if (this.#isLimited) return this.bank.transfer(process, timeoutMs);
      await process.kv.limitHistory({ maxChanges: this.maxChanges }, { timeoutMs });
      this.#isLimited = true;
    });
  }

  /** @param {number} _client @param {Host} host @param {() => void} then */
  read(_client, host, then, timeoutMs = this.rng.scaled(300, 8_000)) {
    this.#call(host, then, 'reads', (process) => this.bank.read(process, timeoutMs, !this.#isStopped));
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
        const host = this.#someHost();
        if (host?.isMember && !host.isPaused) watcher.poll(this.#processOf(host));
      }
      const process = !this.#isStopped && this.rng.chance(0.3) ? this.#follower() : null;
      if (process !== null) void this.pipelines.run(process);
      this.#poll();
    });
  }

  #follower() {
    const host = this.#someHost();
    return host === null || host.leads || host.isPaused ? null : this.#processOf(host);
  }

  /** @param {number} client */
  #next(client) {
    const { world, rng } = this;
    world.schedule(rng.exponential(world.plan.thinkMs), () => {
      if (this.#isStopped) return;
      const host = this.#someHost();
      const again = () => this.#next(client);
      if (host === null) again();
      else if (rng.chance(world.plan.readShare)) this.read(client, host, again);
      else this.write(client, host, again);
    });
  }

  #someHost() {
    const up = this.world.hosts.filter((host) => host.isUp && host.harm === null);
    return up.length === 0 ? null : this.rng.pick(up);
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

  /** @param {Host} host @param {() => void} then @param {'ok' | 'reads'} counter @param {(process: Process) => Promise<void>} call */
  #call(host, then, counter, call) {
    const { world } = this;
    const process = this.#processOf(host);
    const finish = () => {
      host.waiting.delete(finish);
      this.pending--;
      then();
    };
    /** @param {'ok' | 'reads' | 'failed' | 'indeterminate'} outcome */
    const settle = (outcome) => {
      if (process.run.dead) return;
      world.coverage[outcome]++;
      finish();
    };
    this.calls++;
    this.pending++;
    host.waiting.add(finish);
    world.touch(host, process.run);
    call(process).then(
      () => settle(counter),
      (error) => settle(clusterError(error).indeterminate ? 'indeterminate' : 'failed'),
    );
  }
}
