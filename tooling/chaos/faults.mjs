// Faults of processes, network and disks.
import { appendFileSync, readdirSync, readFileSync, rmSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../processes/until.mjs';

/**
 * A fault begins when it is called, and returns its heal. The heal resolves to whether the fault's effect was observed,
 * or to a last step that does, which runs after the first write.
 * `victim` is the leader at the start of the round in half of the rounds.
 * @typedef {import('./node-process.mjs').NodeProcess} NodeProcess
 * @typedef {{ cluster: import('./cluster.mjs').Cluster, load: import('./load.mjs').Load, dice: import('./plan.mjs').Dice,
 *   victim: NodeProcess }} Scene
 * @typedef {(scene: Scene) => Promise<() => Promise<boolean | (() => Promise<boolean>)>>} Fault
 */

/** The victim and random others. @param {Scene} scene @param {number} count */
function groupOf({ cluster, dice, victim }, count) {
  return [victim, ...dice.shuffle(cluster.nodes.filter((node) => node !== victim))].slice(0, count);
}

/**
 * @param {import('./network.mjs').Mode[]} modes
 * @param {'minority' | 'one-way' | 'all'} extent `all` cuts every link, and so leaves no quorum.
 * @returns {Fault}
 */
const partition = (modes, extent) => async (scene) => {
  const { cluster, dice, load } = scene;
  const { network, nodes } = cluster;
  const mode = dice.pick(modes);
  const direction = extent === 'one-way' ? dice.pick(['outbound', 'inbound']) : 'both ways';
  const side = extent === 'all' ? nodes : groupOf(scene, 1 + dice.int(nodes.length >> 1));
  const before = network.blocked;
  cluster.note(`cut off: ${side.map(({ id }) => id)} (${direction}, ${mode})`);
  for (const inside of side)
    for (const outside of nodes.filter((node) => (extent === 'all' ? node !== inside : !side.includes(node)))) {
      if (direction !== 'inbound') network.cut(inside.host, outside.host, mode);
      if (direction !== 'outbound') network.cut(outside.host, inside.host, mode);
    }
  if (extent === 'all' && (await Promise.all(nodes.map((node) => load.append(node)))).some(({ value }) => value))
    throw new Error('a write was acknowledged without a quorum');
  return async () => {
    await until('the partition stops traffic', async () => network.blocked > before);
    network.heal();
    return true;
  };
};

/** @param {(bytes: Buffer, dice: Scene['dice']) => Buffer} damage @returns {Fault} */
const damagedFile =
  (damage) =>
  async ({ cluster, dice, victim }) => {
    await victim.kill();
    const files = readdirSync(victim.data, { recursive: true, encoding: 'utf8' })
      // The ballast file only holds space.
      .filter((name) => !/ballast$/i.test(name))
      .map((name) => join(victim.data, name))
      .filter((path) => statSync(path).isFile() && statSync(path).size > 0);
    // Every byte is equally likely, so that the corruption seldom hits a lock file or a text log.
    let at = dice.int(files.reduce((sum, file) => sum + statSync(file).size, 0));
    const path = /** @type {string} */ (
      files.sort().find((file) => {
        at -= statSync(file).size;
        return at < 0;
      })
    );
    const before = readFileSync(path);
    const after = damage(Buffer.from(before), dice);
    writeFileSync(path, after);
    cluster.note(
      `${path} is corrupted at byte ${before.findIndex((byte, i) => byte !== after[i])} of ${before.length}`,
    );
    const isChanged = !readFileSync(path).equals(before);
    cluster.harmed.add(victim);
    cluster.damaged.add(victim);
    return async () => {
      await cluster.start(victim);
      return isChanged;
    };
  };

const BELOW_RESERVE_BYTES = 16 << 20;

/** Appends to a file until at most `leftBytes` are free, and returns how many are. @param {NodeProcess} node @param {number} leftBytes */
function fill({ disk = '' }, leftBytes) {
  const free = () => statfsSync(disk).bavail * statfsSync(disk).bsize;
  try {
    while (free() > leftBytes) appendFileSync(join(disk, 'filler'), Buffer.alloc(1 << 20));
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'ENOSPC') throw error;
    return 0;
  }
  return free();
}

/** @param {NodeProcess} node */
function makeRoom({ disk = '' }) {
  rmSync(join(disk, 'filler'), { force: true });
}

/** The faults that need file systems of their own. */
export const diskFaults = ['full-disk', 'low-disks'];

/** @type {Record<string, Fault>} */
export const faults = {
  async kill(scene) {
    const { cluster, dice } = scene;
    const group = groupOf(scene, 1 + dice.int(cluster.nodes.length)).filter(({ isUp }) => isUp);
    cluster.note(`killed: ${group.map(({ id }) => id)}`);
    const killed = await Promise.all(group.map((node) => node.kill()));
    return async () => {
      await cluster.startAll(group);
      return killed.every(Boolean);
    };
  },

  async pause({ victim }) {
    victim.setPaused(true);
    const { error } = await victim.call('status', [], 500);
    return async () => {
      victim.setPaused(false);
      return error?.code === 'NO_REPLY';
    };
  },

  partition: partition(['reset', 'hold'], 'minority'),
  'one-way': partition(['hold'], 'one-way'),
  'dead-connections': partition(['dead'], 'minority'),
  'no-quorum': partition(['reset', 'hold'], 'all'),
  'all-connections-dead': partition(['dead'], 'all'),

  async 'full-disk'({ cluster, dice, victim }) {
    const node = victim.disk ? victim : dice.pick(cluster.nodes.filter(({ disk }) => disk));
    const leftBytes = dice.pick([0, 0, BELOW_RESERVE_BYTES]);
    const isFull = fill(node, leftBytes) <= leftBytes;
    cluster.note(`the disk of ${node.id} has ${leftBytes} bytes left`);
    if (leftBytes === 0) cluster.starved.add(node);
    return async () => {
      makeRoom(node);
      if (cluster.starved.has(node) && (await cluster.failureOf(node))) {
        await node.kill();
        await cluster.start(node);
      }
      return isFull;
    };
  },

  /** A majority is below its reserve: writes must be rejected with a typed error, while reads go on. */
  async 'low-disks'({ cluster, load, victim }) {
    const low = cluster.nodes.filter(({ disk }) => disk);
    await until('a write is rejected for lack of disk space', async () => {
      // Refill each time, because a node that is low on space compacts its storage.
      for (const node of low) fill(node, BELOW_RESERVE_BYTES);
      const { error } = await load.append(victim);
      return error?.code === 'RAFT_STORAGE_UNAVAILABLE' && !error.indeterminate;
    });
    await until('a read succeeds on low disks', async () => !(await victim.call('get', ['settled'])).error);
    return async () => {
      for (const node of low) makeRoom(node);
      return true;
    };
  },

  'bit-flip': damagedFile((bytes, dice) => {
    const at = dice.int(bytes.length);
    bytes.writeUInt8(bytes.readUInt8(at) ^ (1 << dice.int(8)), at);
    return bytes;
  }),
  truncation: damagedFile((bytes, dice) => bytes.subarray(0, dice.int(bytes.length))),
};
