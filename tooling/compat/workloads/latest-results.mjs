import { completeJobs, fill, makeRoom } from './queue-steps.mjs';

/**
 * What application version 8 of the map changed: a full map spares each queue's latest results, until they take too
 * much of the records' space. Filling the map evicts the ids bit by bit, and so passes that point.
 * @type {import('./index.mjs').Workload}
 */
export const latestResults = {
  machine: async (load) => ({ stateMachine: new (await load('kv/index')).KvStateMachine() }),
  crowdedIn: [],
  async write(load, node, round) {
    const kv = new (await load('kv/index')).KvClient(node);
    await kv.setLimits({ quotaBytes: 1_000_000 });
    await completeJobs(kv, `${round}-results`, { count: 24, length: 500, isRetained: false });
    await completeJobs(kv, `${round}-ids`, { count: 600, length: 1, isRetained: true });
    await fill(kv);
    await makeRoom(kv);
    return {};
  },
  queries: () => [{ type: 'range', limit: 10_000 }],
};
