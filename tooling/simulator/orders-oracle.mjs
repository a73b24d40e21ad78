import { isDeepStrictEqual } from 'node:util';
import { codecsOf, pack, unpack } from '../../packages/client/dist/internal.js';
import { eventPrefix, lastStage, orders, queue } from './orders.mjs';

/** @typedef {import('./orders.mjs').Waiting} Waiting @typedef {import('./definition.mjs').MapWithMachines} MapWithMachines */

export const jobPrefix = `_coordination/queue/${queue}/jobs/`;
const { values } = codecsOf(/** @type {import('@raft/core').Codec<unknown>} */ (orders.create().codec));
const stateQuery = { type: 'machine', name: 'orders', data: pack({ type: 'state' }, values) };

/** @param {MapWithMachines} machine @returns {{ announced: number, waiting: Map<string, Waiting> }} */
function stateOf(machine) {
  if (machine.versions.orders === undefined) return { announced: 0, waiting: new Map() };
  return /** @type {never} */ (unpack(/** @type {string} */ (machine.query(stateQuery)), values));
}

/** Compares what each entry did to the definition's state with what it did to the map. */
export class OrdersOracle {
  /** The entry that accepted each order. @type {Map<number, number>} */
  placedAt = new Map();
  /** @type {Map<string, Waiting>} */
  waiting = new Map();
  #last;
  #restoredIndex = -1;

  /** @param {import('./kv.mjs').World} world @param {boolean} isSuccessor Whether the log's start is a lost cluster's. */
  constructor(world, isSuccessor) {
    this.world = world;
    this.#last = isSuccessor ? Number.POSITIVE_INFINITY : 0;
  }

  /** @param {number} index @param {MapWithMachines} machine */
  restored(index, machine) {
    if (this.#restoredIndex === index) return;
    this.#restoredIndex = index;
    this.#last = index;
    this.waiting = stateOf(machine).waiting;
  }

  /** @param {import('@raft/core').EntryContext} entry @param {boolean} isWake @param {MapWithMachines} machine */
  applied({ index, clusterTime }, isWake, machine) {
    if (index <= this.#last) return;
    this.#last = index;
    const { announced, waiting } = stateOf(machine);
    const expected = isWake ? this.#ripened(waiting, index, clusterTime) : this.#placed(waiting, index);
    this.waiting = waiting;
    for (const prefix of [jobPrefix, eventPrefix]) {
      const { entries } = machine.map.query({ type: 'range', prefix, limit: 10_000 });
      const made = entries.filter(({ version }) => version === index).map(({ value }) => value);
      if (isDeepStrictEqual(made, expected)) continue;
      this.world.violate('exactly its steps', `entry ${index} has written [${made}] to ${prefix}, not [${expected}]`);
    }
    const counted = machine.map.query({ type: 'get', key: 'announced' })?.value ?? 0;
    if (counted === announced) return;
    this.world.violate('exactly its steps', `at ${index}, the state has counted ${announced}, and the map ${counted}`);
  }

  /** @param {Map<string, Waiting>} waiting @param {number} index */
  #placed(waiting, index) {
    const added = [...waiting.values()].filter(({ id, slot }) => this.waiting.get(slot)?.id !== id);
    for (const { id } of added) this.placedAt.set(id, index);
    return added.map(({ id }) => `${id}/0`);
  }

  /**
   * The timers that ran must be the first of those that were due. `waiting` lists the orders in the order in which
   * their timers were made.
   * @param {Map<string, Waiting>} waiting @param {number} index @param {number} clusterTime
   */
  #ripened(waiting, index, clusterTime) {
    const byTime = [...this.waiting.values()].sort((a, b) => a.at - b.at);
    const ran = byTime.filter(({ slot, stage }) => (waiting.get(slot)?.stage ?? lastStage) !== stage);
    const early = ran.find((order, i) => order.at > clusterTime || order !== byTime[i]);
    if (early !== undefined)
      this.world.violate('timers in order', `the timer of order ${early.id} ran early, at ${index}`);
    return ran.map(({ id, stage }) => `${id}/${stage + 1}`);
  }
}
