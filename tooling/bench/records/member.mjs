/** A member of `joinCluster` that holds records, in the map or in a definition. */
import { loaderOf } from '../../compat/checkout.mjs';
import { serve } from '../../processes/serve.mjs';
import { instruments } from '../lib/instruments.mjs';
import { runLoad } from '../lib/load.mjs';
import { joinOptionsOf, statsOf } from '../service/join.mjs';
import { changesOf } from './record.mjs';
import { definitionOf, fillStore, inDefinition, inMap } from './stores.mjs';

/** @typedef {{ root: string, kind: 'map' | 'definition', records: number }} Settings */

/** @type {import('../../processes/cluster.mjs').MemberPlan & Settings} */
let plan;
/** @type {import('./stores.mjs').RecordStore} */
let store;
/** @type {ReturnType<typeof changesOf>} */
let nextChange;
const snapshots = { completed: 0, isRunning: false };

async function join() {
  const { joinCluster } = await loaderOf(plan.root)('node/index');
  if (plan.kind === 'map') {
    const cluster = await joinCluster(joinOptionsOf(plan));
    store = inMap(cluster.kv);
    return cluster;
  }
  const cluster = await joinCluster({ ...joinOptionsOf(plan), machines: { registry: await definitionOf(plan.root) } });
  store = inDefinition(cluster.machines.registry);
  return cluster;
}

const methods = {
  ...instruments,
  /** @param {typeof plan} given */
  async start(given) {
    plan = given;
    nextChange = changesOf(plan.records);
    const cluster = await join();
    cluster.on('snapshot.started', () => Object.assign(snapshots, { isRunning: true }));
    cluster.on('snapshot.failed', () => Object.assign(snapshots, { isRunning: false }));
    cluster.on('snapshot.completed', () =>
      Object.assign(snapshots, { isRunning: false, completed: snapshots.completed + 1 }),
    );
  },
  isLeader: async () => (await statsOf(plan.adminPort)).role === 'leader',
  applied: async () => (await statsOf(plan.adminPort)).lastApplied,
  /** @param {number} bytes */
  fill: (bytes) => fillStore(store, plan.records, bytes),
  snapshots: () => snapshots,
  async snapshot() {
    const response = await fetch(`http://127.0.0.1:${plan.adminPort}/consensus/snapshot`, { method: 'POST' });
    const body = await response.text();
    if (!response.ok) throw new Error(`the snapshot has failed: ${body}`);
  },
  /** @param {import('../lib/load.mjs').Load & { bytes: number }} load */
  load: (load) => runLoad(load, () => store.put(nextChange(load.bytes))),
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);
