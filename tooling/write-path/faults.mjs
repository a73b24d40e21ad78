/** @typedef {import('./cluster.mjs').VirtualCluster} VirtualCluster */
/**
 * Begins at once, and resolves when the fault is over.
 * @typedef {(cluster: VirtualCluster, id: string, ms: number, draws: import('./draws.mjs').Draws) => Promise<unknown>} Fault
 */

/**
 * Sets a field for `ms`, and then puts `usual` there, unless another fault has changed the field meanwhile.
 * @template {object} T
 * @template {keyof T} K
 * @param {{ cluster: VirtualCluster, ms: number }} time
 * @param {T} target
 * @param {K} field
 * @param {{ faulty: T[K], usual: T[K] }} values
 */
async function during({ cluster, ms }, target, field, { faulty, usual }) {
  target[field] = faulty;
  await cluster.after(ms);
  if (target[field] === faulty) target[field] = usual;
}

const never = () => false;

/** @satisfies {Record<string, Fault>} */
const byName = {
  transfer: (cluster, id) => cluster.node(cluster.leader).transferLeadership(id, { timeoutMs: 3_000 }),
  cut: (cluster, id, ms) =>
    during({ cluster, ms }, cluster, 'isCut', { faulty: (from, to) => from === id || to === id, usual: never }),
  deaf: (cluster, id, ms) => during({ cluster, ms }, cluster, 'isCut', { faulty: (_, to) => to === id, usual: never }),
  drop(cluster, _id, ms, draws) {
    const type = draws.one(['proposeRequest', 'proposeResponse']);
    const time = { cluster, ms: Math.min(ms, 2_500) };
    return during(time, cluster, 'isDropped', { faulty: (message) => message.type === type, usual: never });
  },
  slowDisk(cluster, id, ms, draws) {
    const time = { cluster, ms: Math.min(ms, 4_000) };
    return during(time, cluster.member(id), 'syncMs', { faulty: draws.one([50, 400, 3_000]), usual: undefined });
  },
  slowMachine: (cluster, id, ms) => during({ cluster, ms }, cluster.slowness, id, { faulty: 10, usual: 1 }),
  async hang(cluster, id, ms) {
    cluster.member(id).hangMs = 2 * ms;
  },
  pause(cluster, id, ms) {
    cluster.member(id).pausedUntil = cluster.clock.now() + ms;
    return cluster.after(ms);
  },
  snapshots: (cluster) => Promise.allSettled(cluster.ids.map((id) => cluster.node(id).snapshot())),
  async kill(cluster, id, ms) {
    await cluster.kill(id);
    await cluster.after(ms);
    await cluster.start(id);
  },
  async stop(cluster, id, ms) {
    await cluster.node(id).stop();
    await cluster.after(ms);
    await cluster.start(id);
  },
};

/** The faults of the trace and the ledger. Each hits the member `id`, and lasts for about `ms`. @type {Record<keyof typeof byName, Fault>} */
export const faults = byName;
