// Procedures that replace the cluster by a new one.
import { join } from 'node:path';
import { until } from '../processes/until.mjs';

/** @typedef {import('./faults.mjs').Scene} Scene */

/** Takes a backup, and then writes a key that the backup lacks. @param {Scene} scene @param {string} name */
async function takeBackup({ cluster, load, victim }, name) {
  const path = join(cluster.options.folder, name);
  const kept = load.acknowledged();
  await until('a backup is taken', async () => (await victim.call('backup', [path])).value);
  const marker = `after/${name}/${load.round}`;
  await until('a write follows the backup', async () => (await victim.call('set', [marker, 1])).value);
  const isRestored = async () => {
    const { value } = await until('the restored cluster is read', async () => {
      const reply = await victim.call('get', [marker]);
      return reply.error === undefined ? reply : undefined;
    });
    return value === null;
  };
  return { path, kept, isRestored };
}

/**
 * Audits the cluster a last time, and kills it.
 * @param {Scene} scene
 * @param {{ writes: number, jobs: number } | undefined} kept What a backup holds. Without one, the victim keeps its data.
 */
async function destroy({ cluster, load, victim }, kept) {
  await load.stop();
  await load.audit(victim);
  await Promise.all(cluster.nodes.map((node) => node.kill()));
  for (const node of cluster.nodes) if (kept !== undefined || node !== victim) await cluster.wipe(node);
  load.beginEpoch(kept ?? load.acknowledged());
  cluster.note('the cluster is destroyed');
  load.start(cluster.nodes);
}

/** Starts the victim as a cluster of one and the others empty; the returned step adds them. @param {Scene} scene @param {import('./member.mjs').Preparation} preparation */
async function growFromVictim({ cluster, victim }, preparation) {
  const others = cluster.nodes.filter((node) => node !== victim);
  await Promise.all([cluster.start(victim, preparation), cluster.startAll(others)]);
  return async () => {
    for (const node of others) await cluster.add(node);
  };
}

/** @type {Record<string, import('./faults.mjs').Fault>} */
export const restores = {
  async 'restore-all'(scene) {
    const { cluster } = scene;
    const backup = await takeBackup(scene, 'backup');
    return async () => {
      await destroy(scene, backup.kept);
      await cluster.startAll(cluster.nodes, { restoreFrom: backup.path });
      return backup.isRestored;
    };
  },

  async 'restore-one'(scene) {
    const backup = await takeBackup(scene, 'backup');
    return async () => {
      await destroy(scene, backup.kept);
      const addOthers = await growFromVictim(scene, { restoreFrom: backup.path });
      return () => addOthers().then(backup.isRestored);
    };
  },

  /** Every disk but the victim's is lost. The victim was up to date, so no acknowledged write may be missing. */
  async recover(scene) {
    const { cluster, victim } = scene;
    return async () => {
      const term = (await victim.call('status', [])).value?.term ?? Number.POSITIVE_INFINITY;
      await destroy(scene, undefined);
      const addOthers = await growFromVictim(scene, { recover: true });
      return async () => {
        await addOthers();
        return ((await (await cluster.leader()).call('status', [])).value?.term ?? 0) > term;
      };
    };
  },
};
