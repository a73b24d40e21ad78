import { it } from 'vitest';
import { rounds } from '../../../../../tooling/vitest/rounds.ts';
import { RandomCopies } from '../support/random-copies.js';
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
  async rollingMove(cluster) {
    await startAll(cluster);
    for (const id of cluster.up) {
      await restart(cluster, id, { moves: true });
      await cluster.serves();
    }
  },
  async jointMove(cluster) {
    const { up } = cluster;
    await Promise.all(up.map((id) => cluster.stop(id)));
    const share = cluster.pick([0.5, 1]);
    for (const id of cluster.ids) if (cluster.random() < share) cluster.relocate(id);
    cluster.listAllIn(cluster.pick(['peers', 'join']));
    for (const id of cluster.ids) await cluster.pause().then(() => cluster.start(id));
  },
  async stayDown(cluster) {
    if (cluster.hasSpare) await cluster.stop(cluster.up[0]!);
  },
  async replace(cluster) {
    if (!cluster.hasSpare) return;
    const id = cluster.up[0]!;
    await cluster.stop(id);
    await cluster.pause();
    if (cluster.random() < 0.5) await cluster.loseDisk(id);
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
const seeds = Array.from({ length: Number(process.env.RAFT_LIFE_SEEDS ?? rounds(27)) }, (_, i) => first + i);

const lives = seeds.map((seed) => [setups[seed % setups.length]!, seed] as const);

/** Takes `count` random steps. `before` runs before each, and returns what it has done. */
async function live(cluster: RandomSites, count: number, before?: () => Promise<string>): Promise<void> {
  const done: string[] = [];
  try {
    await cluster.form();
    for (const name of [...Array.from({ length: count }, () => cluster.pick(Object.keys(steps))), 'startAll']) {
      if (before !== undefined) done.push(await before());
      done.push(name);
      await steps[name]!(cluster);
      await cluster.serves();
    }
    await cluster.sites.expectUnharmed();
  } catch (cause) {
    const reasons = cluster.up.map((id) => cluster.nodeOf(id).why());
    throw new Error([`after ${done.join(', ')}:`, ...reasons].join('\n'), { cause });
  }
}

it.each(lives)(
  'a cluster with %s serves after random joins, moves, replacements and outages: seed %i',
  async (setup, seed) => {
    await using cluster = new RandomSites(seed, setup);
    await live(cluster, 8);
  },
);

it.each(lives)('a cluster with %s is not harmed by copies that run meanwhile: seed %i', async (setup, seed) => {
  await using cluster = new RandomSites(seed, setup);
  using copies = new RandomCopies(cluster);
  await live(cluster, 4, () => copies.step());
});
