/** The map and its recipes on the simulator: `npm run sim -- --application tooling/simulator/kv.mjs`. */
import { KvStateMachine } from '@raft/kv';
import { Clients } from './clients.mjs';
import { Machine } from './machine.mjs';
import { Oracle } from './oracle.mjs';

/**
 * @typedef {import('../../packages/testing/src/simulator/model.js').World} World
 * @typedef {import('../../packages/testing/src/simulator/model.js').Host} Host
 * @typedef {import('../../packages/testing/src/simulator/run.js').SimulatedProcess} SimulatedProcess
 */

/** These need the simulator's own state machine. */
export const without = ['deploys', 'timers'];

/** The latest workload of each seed, by the counters that a restored cluster shares with the lost one. @type {WeakMap<object, Clients>} */
const workloads = new WeakMap();

/** @type {import('../../packages/testing/src/simulator/model.js').Application} */
export const application = {
  // Members can differ in how far back their histories reach.
  snapshotsMayDiffer: true,
  workload(world) {
    const lost = workloads.get(world.coverage);
    const clients = new Clients(world, new Oracle(world, lost?.oracle), lost);
    workloads.set(world.coverage, clients);
    return clients;
  },
  machine: (host, run) =>
    new Machine(
      host,
      run,
      /** @type {Clients} */ (workloads.get(host.world.coverage)).oracle,
      KvStateMachine.ownedByNode(),
    ),
};
