import { clusterError } from './process.mjs';

/** @typedef {import('./kv.mjs').Host} Host */

/** What every workload here shares: clients that write and read on any node, and the account of their calls. */
export class Callers {
  pending = 0;
  calls = 0;
  isStopped = false;

  /** @param {import('./kv.mjs').World} world */
  constructor(world) {
    this.world = world;
    this.rng = world.rng.stream('clients');
  }

  /** @this {import('../../packages/testing/src/simulator/model.js').Workload & Callers} */
  start() {
    const { world, rng } = this;
    /** @param {number} client */
    const next = (client) => {
      world.schedule(rng.exponential(world.plan.thinkMs), () => {
        if (this.isStopped) return;
        const host = this.someHost();
        const again = () => next(client);
        if (host === null) again();
        else if (rng.chance(world.plan.readShare)) this.read(client, host, again);
        else this.write(client, host, again);
      });
    };
    for (let client = 0; client < world.plan.clients; client++) next(client);
  }

  stop() {
    this.isStopped = true;
  }

  /**
   * @this {import('../../packages/testing/src/simulator/model.js').Workload & Callers}
   * @param {number} count @param {Host | null} [host]
   */
  burst(count, host = this.someHost()) {
    if (host !== null) for (let i = 0; i < count; i++) this.write(0, host, () => {});
  }

  someHost() {
    const up = this.world.hosts.filter((host) => host.isUp && host.harm === null);
    return up.length === 0 ? null : this.rng.pick(up);
  }

  /** @param {Host} host @param {() => void} then @param {'ok' | 'reads'} counter @param {() => Promise<void>} call */
  call(host, then, counter, call) {
    const { world } = this;
    const run = /** @type {import('./kv.mjs').SimulatedProcess} */ (host.run);
    const finish = () => {
      host.waiting.delete(finish);
      this.pending--;
      then();
    };
    /** @param {'ok' | 'reads' | 'failed' | 'indeterminate'} outcome */
    const settle = (outcome) => {
      if (run.dead) return;
      world.coverage[outcome]++;
      finish();
    };
    this.calls++;
    this.pending++;
    host.waiting.add(finish);
    world.touch(host, run);
    call().then(
      () => settle(counter),
      (error) => settle(clusterError(error).indeterminate ? 'indeterminate' : 'failed'),
    );
  }
}
