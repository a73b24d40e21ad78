import { json } from 'node:stream/consumers';
import { TestCluster } from '../support/cluster.js';

/** A command sets an alarm that many milliseconds later. */
export function alarms() {
  let state = { pending: [], rung: [] };
  return {
    apply({ command, clusterTime, wallTime }) {
      if (command !== null) state.pending.push(clusterTime + command);
      return { clusterTime, wallTime };
    },
    nextWakeTime: () => (state.pending.length === 0 ? undefined : Math.min(...state.pending)),
    onWake({ clusterTime }) {
      state.rung.push(...state.pending.filter((at) => at <= clusterTime).map((at) => clusterTime - at));
      state.pending = state.pending.filter((at) => at > clusterTime);
    },
    query: () => state.rung,
    async *snapshot() {
      yield Buffer.from(JSON.stringify(state));
    },
    async restore(stream) {
      state = await json(stream);
    },
  };
}

export async function clusterOf(ids, make = alarms) {
  const cluster = new TestCluster(ids);
  await Promise.all(ids.map((id) => cluster.start(id, { stateMachine: make() })));
  return cluster;
}

export const timeOn = async (node) => (await node.apply(null)).value.clusterTime;
