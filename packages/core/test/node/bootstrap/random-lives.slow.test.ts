import { it } from 'vitest';
import { rounds } from '../../../../../tooling/vitest/rounds.ts';
import { RandomSites, setups } from '../support/random-sites.js';

type Step = (cluster: RandomSites) => Promise<void>;

async function startAll(cluster: RandomSites): Promise<void> {
  for (const id of [...cluster.down]) await cluster.start(id);
  await cluster.serves();
}

async function restart(cluster: RandomSites, id: string, { moves = false } = {}): Promise<void> {
  await cluster.stop(id);
  await cluster.pause();
  if (moves) cluster.relocate(id);
  await cluster.start(id);
  if (moves) await cluster.announce(id);
}

const grow =
  (how: 'join' | 'addNode'): Step =>
  async (cluster) => {
    await startAll(cluster);
    if (cluster.ids.length < 6) await cluster.grow(how);
  };

const steps: Record<string, Step> = {
  startAll,
  join: grow('join'),
  addNode: grow('addNode'),
  restart: (cluster) => restart(cluster, cluster.up[0]!),
  async move(cluster) {
    if (cluster.hasSpare) await restart(cluster, cluster.up[0]!, { moves: true });
  },
  async deploy(cluster) {
    for (const id of cluster.up) await restart(cluster, id);
  },
  /** All run, because one that missed every move could not tell the others from a test system. */
  async rollingMove(cluster) {
    await startAll(cluster);
    for (const id of cluster.up) {
      await restart(cluster, id, { moves: true });
      await cluster.serves();
    }
  },
  async stayDown(cluster) {
    if (cluster.hasSpare) await cluster.stop(cluster.up[0]!);
  },
  async replace(cluster) {
    if (!cluster.hasSpare) return;
    const id = cluster.up[0]!;
    await cluster.stop(id);
    await cluster.pause();
    await cluster.serves();
    if (cluster.random() < 0.5) cluster.relocate(id);
    await cluster.replace(id);
  },
  async remove(cluster) {
    await startAll(cluster);
    if (cluster.ids.length > 3) await cluster.remove(cluster.up[0]!);
  },
  async outage(cluster) {
    const { up } = cluster;
    await Promise.all(up.map((id) => cluster.stop(id)));
    for (const id of up) await cluster.pause().then(() => cluster.start(id));
  },
};

const first = Number(process.env.RAFT_LIFE_SEEDS_FROM ?? 1);
const seeds = Array.from({ length: Number(process.env.RAFT_LIFE_SEEDS ?? rounds(45)) }, (_, i) => first + i);

it.each(seeds.map((seed) => [setups[seed % setups.length]!, seed] as const))(
  'a cluster with %s serves after random joins, moves, replacements and outages: seed %i',
  async (setup, seed) => {
    await using cluster = new RandomSites(seed, setup);
    const done: string[] = [];
    try {
      await cluster.form();
      for (const name of [...Array.from({ length: 8 }, () => cluster.pick(Object.keys(steps))), 'startAll']) {
        done.push(name);
        await steps[name]!(cluster);
        await cluster.serves();
      }
    } catch (cause) {
      const reasons = cluster.up.map((id) => cluster.nodeOf(id).why());
      throw new Error([`after ${done.join(', ')}:`, ...reasons].join('\n'), { cause });
    }
    await cluster.sites.expectUnharmed();
  },
);
