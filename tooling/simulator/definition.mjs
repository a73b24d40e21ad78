/** A definition with steps and timers beside the map: `npm run sim -- --application tooling/simulator/definition.mjs`. */
import { MapWithMachines as Combined } from '../../packages/node/dist/machines/map-with-machines.js';
import { Machine } from './machine.mjs';
import { orders } from './orders.mjs';
import { OrdersClients } from './orders-clients.mjs';
import { OrdersOracle } from './orders-oracle.mjs';

/** @typedef {Combined} MapWithMachines */

export { without } from './kv.mjs';

/** The latest oracle of each seed, by the counters that a restored cluster shares with the lost one. @type {WeakMap<object, OrdersOracle>} */
const oracles = new WeakMap();

/** @type {import('../../packages/testing/src/simulator/model.js').Application} */
export const application = {
  snapshotsMayDiffer: true,
  workload(world) {
    const oracle = new OrdersOracle(world, oracles.has(world.coverage));
    oracles.set(world.coverage, oracle);
    return new OrdersClients(oracle);
  },
  machine(host, run) {
    const combined = new Combined({ orders: /** @type {never} */ (orders.create()) });
    const oracle = /** @type {OrdersOracle} */ (oracles.get(host.world.coverage));
    const machine = new Machine(host, run, oracle, combined);
    machine.raftHooks = { ...combined.raftHooks, ...machine.raftHooks };
    return machine;
  },
};
