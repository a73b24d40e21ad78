import { setTimeout as sleep } from 'node:timers/promises';
import { accidents } from './accidents.mjs';
import { measureCpuWait } from './cpu-wait.mjs';
import { databaseFaults } from './databases.mjs';
import { faults } from './faults.mjs';
import { Dice } from './plan.mjs';
import { recipeFaults } from './recipes.mjs';
import { restores } from './restores.mjs';

export const catalog = { ...faults, ...accidents, ...restores, ...recipeFaults, ...databaseFaults };

/** Faults whose heal only starts nodes, which can be done while a second fault lasts. */
const restarts = ['kill', 'bit-flip', 'truncation', 'lost-disk', 'old-copy'];

/**
 * Begins the faults in order, holds and heals them, waits until the cluster is complete again, and audits the round's writes.
 * @param {import('./cluster.mjs').Cluster} cluster
 * @param {import('./load.mjs').Load} load
 * @param {string[]} names
 * @param {string} seed
 * @returns {Promise<import('./judge.mjs').Round>}
 */
export async function runRound(cluster, load, names, seed) {
  const timing = new Dice(seed);
  const heals = [];
  const leader = await cluster.leader();
  load.round++;
  for (const name of names) {
    const dice = new Dice(`${seed}/${name}`);
    const running = cluster.nodes.filter(({ isResponsive }) => isResponsive);
    const fault = catalog[name];
    // With every node down there is nothing left to pause or to partition.
    if (fault === undefined || running.length === 0) continue;
    const victim = dice.int(2) === 0 && leader.isResponsive ? leader : dice.pick(running);
    cluster.note(`${name} begins (victim ${victim.id}, leader ${leader.id})`);
    heals.push({ name, heal: await fault({ cluster, load, dice, victim }) });
  }
  await sleep(1_500 + timing.int(3_000));
  if (timing.int(2) === 0) await compact(cluster);

  const overlaps = heals.length > 1 && restarts.includes(names[0] ?? '') && timing.int(2) === 0;
  const effects = [];
  for (const { name, heal } of overlaps ? heals : [...heals].reverse()) {
    if (overlaps && effects.length > 0) await sleep(1_500);
    effects.push({ name, effect: await heal() });
    cluster.note(`${name} is healed`);
  }
  const cpuWait = measureCpuWait(cluster.nodes.flatMap(({ worker }) => worker?.child.pid ?? []));
  const healMs = await load.timeToWrite(cluster.nodes);
  const cpuWaitMs = Math.min(healMs, cpuWait());
  cluster.note(`first write after ${healMs} ms`);

  const missed = [];
  for (const { name, effect } of effects)
    if (!(typeof effect === 'function' ? await effect() : effect)) missed.push(name);
  await cluster.settle();
  await Promise.all(cluster.nodes.map((node) => load.audit(node, load.round)));
  return { faults: heals.map(({ name }) => name), missed, healMs, cpuWaitMs };
}

/** Makes nodes that have fallen behind catch up from a snapshot. @param {import('./cluster.mjs').Cluster} cluster */
async function compact(cluster) {
  cluster.note('snapshots are requested');
  const running = cluster.nodes.filter(({ isResponsive }) => isResponsive);
  await Promise.all(running.map((node) => node.call('snapshot', [], 1_000)));
}
