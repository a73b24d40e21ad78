import { completeJobs, fill, makeRoom, stepsOf } from './queue-steps.mjs';
import { longMs } from './recipes.mjs';

/** @param {import('@raft/kv').KvClient} kv @param {string} queue */
async function keepAsPusherSays(kv, queue) {
  const { push, deliver } = stepsOf(kv, queue);
  await kv.set(`_coordination/queue/${queue}/keep`, longMs);
  for (const keepMs of [undefined, 1, 2 * longMs]) {
    await push();
    await deliver(1, { action: 'ack', keepMs, value: 'kept' });
  }
}

/**
 * What application version 9 of the map changed: a full map evicts results but no custom id, and rejects a push with a new id
 * before other writes. A pusher can say how long completed jobs are kept.
 * @type {import('./index.mjs').Workload}
 */
export const keptIds = {
  machine: async (load) => ({ stateMachine: new (await load('kv/index')).KvStateMachine() }),
  crowdedIn: [],
  async write(load, node, round) {
    const kv = new (await load('kv/index')).KvClient(node);
    await kv.setLimits({ quotaBytes: round === 'snapshot' ? 300_000 : 600_000 });
    await completeJobs(kv, `${round}-results`, { count: 60, length: 1_000, isRetained: false });
    const rejection = await completeJobs(kv, `${round}-ids`, { count: 1_000, length: 200, isRetained: true }).catch(
      (error) => error,
    );
    if (rejection?.code !== 'RAFT_QUOTA_EXCEEDED') throw new Error('no new id was rejected', { cause: rejection });
    const { push } = stepsOf(kv, `${round}-ids`);
    for (const id of ['order-0', 'new', undefined]) await push({ id, isIndependent: true });
    await keepAsPusherSays(kv, `${round}-kept`);
    await fill(kv);
    await makeRoom(kv);
    return {};
  },
  queries: () => [{ type: 'range', limit: 10_000 }],
};
