import { machineNode } from '../../packages/node/dist/machines/client.js';
import { Callers } from './callers.mjs';
import { eventPrefix, orders } from './orders.mjs';
import { jobPrefix } from './orders-oracle.mjs';
import { clusterError } from './process.mjs';

/** @typedef {import('./kv.mjs').Host} Host */

const flaws = /** @type {const} */ (['throws', 'condition', 'step', 'timer']);
/** The map is emptied after this many orders, because snapshots travel in chunks as small as 100 bytes. */
const ordersPerSweep = 10;

/** Clients that place, replace and withdraw orders, some of which are rejected. */
export class OrdersClients extends Callers {
  #lastId = 0;
  /** Orders that were reported as not applied. @type {number[]} */
  #refused = [];

  /** @param {import('./orders-oracle.mjs').OrdersOracle} oracle */
  constructor(oracle) {
    super(oracle.world);
    this.oracle = oracle;
  }

  /** @param {number} _client @param {Host} host @param {() => void} then */
  write(_client, host, then, timeoutMs = this.rng.scaled(300, 8_000), isPlain = false) {
    const { rng } = this;
    const id = this.world.epoch * 1e9 + ++this.#lastId;
    const slot = `slot ${rng.int(0, 15)}`;
    this.call(host, then, 'ok', async () => {
      if (this.#lastId % ordersPerSweep === 1) return this.#sweep(host, timeoutMs);
      if (!isPlain && rng.chance(0.1)) return void (await clientOf(host).apply('withdraw', slot, { timeoutMs }));
      const flaw = !isPlain && rng.chance(0.2) ? rng.pick(flaws) : undefined;
      return this.#place(host, { id, slot, delayMs: rng.pick([0, 1, 50, 50, 700, 4_000]), flaw }, timeoutMs);
    });
  }

  /** @param {number} _client @param {Host} host @param {() => void} then */
  read(_client, host, then, timeoutMs = this.rng.scaled(300, 8_000)) {
    this.call(host, then, 'reads', async () => void (await clientOf(host).read('state', undefined, { timeoutMs })));
  }

  verdict() {
    const { plan, coverage } = this.world;
    const refused = this.#refused.find((id) => this.oracle.placedAt.has(id));
    if (refused !== undefined) return `order ${refused} was reported as not applied, but it was`;
    const [late] = plan.beyondBudget || coverage.lostQuorums > 0 ? [] : this.oracle.waiting.values();
    return late === undefined ? null : `the timer of order ${late.id} never ran`;
  }

  /** @param {Host} host @param {import('./orders.mjs').Order} order @param {number} timeoutMs */
  async #place(host, order, timeoutMs) {
    const { run } = host;
    try {
      const { index } = await clientOf(host).apply('place', order, { timeoutMs });
      if (run?.dead || ((order.flaw ?? 'timer') === 'timer' && this.oracle.placedAt.get(order.id) === index)) return;
      this.world.violate('acknowledged is applied', `order ${order.id} was acknowledged at ${index}, but not accepted`);
    } catch (error) {
      if (!clusterError(error).indeterminate && !run?.dead) this.#refused.push(order.id);
      throw error;
    }
  }

  /** @param {Host} host @param {number} timeoutMs */
  async #sweep(host, timeoutMs) {
    const then = [jobPrefix, eventPrefix].map((prefix) => ({ type: 'deleteRange', prefix }));
    const commands = [
      { type: 'limitHistory', maxChanges: 20 },
      { type: 'txn', then },
    ];
    await Promise.all(commands.map((command) => nodeOf(host).apply(command, { timeoutMs })));
  }
}

/** @param {Host} host */
const nodeOf = (host) => /** @type {import('@raft/node').MachineNode} */ (host.run?.node);

/** @param {Host} host */
function clientOf(host) {
  const node = machineNode(nodeOf(host), 'orders', { made: orders, location: undefined });
  return orders.client(/** @type {never} */ (node));
}
