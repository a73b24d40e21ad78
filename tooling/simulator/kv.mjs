/** The map and its recipes on the simulator: `npm run sim -- --application tooling/simulator/kv.mjs`. */
import { Clients } from './clients.mjs';
import { Machine } from './machine.mjs';
import { Oracle } from './oracle.mjs';

/**
 * @typedef {import('../../packages/testing/src/simulator/model.js').World} World
 * @typedef {import('../../packages/testing/src/simulator/model.js').Host} Host
 * @typedef {import('../../packages/testing/src/simulator/run.js').Run} Run
 */

/** The first two need the simulator's own state machine; the others begin a second history. */
export const without = ['deploys', 'timers', 'restores', 'recoveries'];

/** @type {WeakMap<World, Oracle>} */
const oracles = new WeakMap();

/** @type {import('../../packages/testing/src/simulator/model.js').Application} */
export const application = {
  // Members can differ in how far back their histories reach.
  snapshotsMayDiffer: true,
  workload(world) {
    const oracle = new Oracle(world);
    oracles.set(world, oracle);
    return new Clients(world, oracle);
  },
  machine: (host, run) => new Machine(host, run, /** @type {Oracle} */ (oracles.get(host.world))),
};
