import { setTimeout as sleep } from 'node:timers/promises';
import { accidents } from './accidents.mjs';
import { faults } from './faults.mjs';
import { Dice } from './plan.mjs';

export const catalog = { ...faults, ...accidents };

/**
 * Begins the faults in order, holds them, heals them in reverse order, and waits until the cluster is complete again.
 * @param {import('./cluster.mjs').Cluster} cluster
 * @param {import('./load.mjs').Load} load
 * @param {string[]} names
 * @param {string} seed
 * @returns {Promise<import('./judge.mjs').Round>}
 */
export async function runRound(cluster, load, names, seed) {
  const heals = [];
  const leader = await cluster.leader();
  for (const name of names) {
    const dice = new Dice(`${seed}/${name}`);
    const running = cluster.nodes.filter(({ isUp }) => isUp);
    const victim = dice.int(2) === 0 && leader.isUp ? leader : dice.pick(running);
    const fault = catalog[name];
    // With every node down there is nothing left to pause or to partition.
    if (fault !== undefined && running.length > 0)
      heals.unshift({ name, heal: await fault({ cluster, load, dice, victim }) });
  }
  await sleep(1_500 + new Dice(seed).int(3_000));
  const effects = [];
  for (const { name, heal } of heals) effects.unshift({ name, effect: await heal() });
  const healMs = await load.timeToWrite(cluster.nodes);
  await cluster.settle();
  const missed = [];
  for (const { name, effect } of effects)
    if (!(typeof effect === 'function' ? await effect() : effect)) missed.push(name);
  return { faults: effects.map(({ name }) => name), missed, healMs };
}
