import { elect } from '@raft/coordination';
import { clusterError } from './process.mjs';

/** @typedef {import('./process.mjs').Process} Process */

/** With these, a holder may notice its loss late. */
const delayingFaults = ['clocks', 'pauses', 'late-timers'];

/** Holders of leases, and contenders for one lock. */
export class Holders {
  /** For the key of each lease, the virtual time until which it was promised. @type {Map<string, number>} */
  #promised = new Map();
  /** @type {{ process: Process, held: import('@raft/coordination').Held } | null} */
  #holder = null;

  /** @param {import('./oracle.mjs').Oracle} oracle */
  constructor(oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.rng = oracle.world.rng.stream('holders');
  }

  /** Runs until the process or the safety phase ends. @param {Process} process */
  start(process) {
    void this.#repeat(process, () => this.#lease(process));
    void this.#repeat(process, () => this.#lock(process));
  }

  /** @param {Process} process @param {() => Promise<void>} action */
  async #repeat(process, action) {
    for (;;) {
      await process.sleep(this.rng.exponential(20_000));
      if (!process.isRunning || this.world.phase !== 'safety') return;
      await action().catch(clusterError);
    }
  }

  /** @param {Process} process */
  async #lease(process) {
    const { rng, world } = this;
    const ttlMs = Math.ceil(rng.scaled(200, 8_000));
    const key = `lease/${world.epoch}/${this.#promised.size}`;
    let sentAt = world.now;
    this.#promised.set(key, sentAt + ttlMs);
    if (rng.chance(0.3)) {
      await process.kv.set(key, 1, { ttlMs });
      return;
    }
    const lease = await process.kv.grant({ ttlMs });
    await process.kv.set(key, 1, { lease: lease.id });
    while (rng.chance(0.6) && world.phase === 'safety') {
      await process.sleep(rng.between(0, 1.1 * ttlMs));
      sentAt = world.now;
      await lease.keepAlive();
      if (!process.run.dead) this.#promised.set(key, sentAt + ttlMs);
    }
  }

  /** The holder ignores its signal, as one does that is paused. @param {Process} process */
  async #lock(process) {
    const { rng, world } = this;
    const ttlMs = Math.ceil(rng.scaled(1_000, 8_000));
    // The code of `lock`, with a value that does not depend on the simulator's process id.
    const held = await elect(process.kv, 'lock', { ttlMs, timeoutMs: 15_000, value: process.host.id });
    try {
      if (process.run.dead) return;
      this.#acquired(process, held);
      await process.sleep(rng.scaled(10, 5_000));
      const { ok } = await process.kv.txn({
        if: [held.guard],
        then: [{ type: 'set', key: 'resource', value: held.token }],
      });
      if (!ok) world.coverage.fencedWrites++;
    } finally {
      await held.release();
    }
  }

  /** @param {Process} process @param {import('@raft/coordination').Held} held */
  #acquired(process, held) {
    const { world } = this;
    const other = this.#holder;
    world.coverage.locksAcquired++;
    this.#holder = { process, held };
    if (other === null || delayingFaults.some((name) => world.plan.faults.includes(name))) return;
    if (held.token <= other.held.token)
      world.violate('locks exclude', `token ${held.token} follows ${other.held.token}`);
    // The fault `handovers`, which every seed has, may pause the leader too.
    if (other.process.run.dead || other.process.host.isPaused || other.held.signal.aborted) return;
    world.violate(
      'locks exclude',
      `${process.host.id} gets the lock while ${other.process.host.id} believes it holds it`,
    );
  }

  /** @param {boolean} isHealthy The cluster has had a leader for longer than any TTL. */
  problem(isHealthy) {
    const { world, oracle } = this;
    world.coverage.leasesExpired = oracle.expiredAt.size;
    for (const [key, until] of world.plan.faults.includes('clocks') ? [] : this.#promised) {
      // The simulated clocks round to a thousandth of a millisecond.
      const earlyMs = until - (oracle.expiredAt.get(key) ?? until);
      if (earlyMs > 0.01) return `the lease of ${key} ended ${earlyMs} ms early`;
    }
    const left = oracle.stateAt(Number.POSITIVE_INFINITY).find(({ key }) => key.startsWith('lease/'));
    return isHealthy && left !== undefined ? `the lease of ${left.key} never ended` : null;
  }
}
