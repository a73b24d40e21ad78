// Faults of processes, network and disks.
import { appendFileSync, readdirSync, readFileSync, rmSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from './cluster.mjs';

/**
 * A fault begins when it is called, and returns its heal. The heal resolves to whether the fault's effect was observed,
 * or to a check of that for when the cluster has recovered.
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

/** @param {import('./network.mjs').Mode[]} modes @param {boolean} isOneWay @returns {Fault} */
const partition = (modes, isOneWay) => async (scene) => {
  const { cluster, dice } = scene;
  const { network, nodes } = cluster;
  const mode = dice.pick(modes);
  const isOutbound = dice.int(2) === 0;
  const side = groupOf(scene, 1 + dice.int(nodes.length >> 1));
  const before = network.blocked;
  for (const inside of side)
    for (const outside of nodes.filter((node) => !side.includes(node))) {
      if (!isOneWay || isOutbound) network.cut(inside.host, outside.host, mode);
      if (!isOneWay || !isOutbound) network.cut(outside.host, inside.host, mode);
    }
  return async () => {
    await eventually('the partition stops traffic', async () => network.blocked > before);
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
      .map((name) => join(victim.data, name))
      .filter((path) => statSync(path).isFile() && statSync(path).size > 0);
    const path = dice.pick(files.sort());
    const before = readFileSync(path);
    writeFileSync(path, damage(Buffer.from(before), dice));
    const isChanged = !readFileSync(path).equals(before);
    cluster.harmed.add(victim);
    return async () => {
      await cluster.start(victim);
      return isChanged;
    };
  };

/** Appends to a file until at most `leftBytes` are free, and returns how many are. @param {string} disk @param {number} leftBytes */
function fill(disk, leftBytes) {
  const free = () => statfsSync(disk).bavail * statfsSync(disk).bsize;
  try {
    while (free() > leftBytes) appendFileSync(join(disk, 'filler'), Buffer.alloc(1 << 20));
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'ENOSPC') throw error;
    return 0;
  }
  return free();
}

/** @type {Record<string, Fault>} */
export const faults = {
  async kill(scene) {
    const { cluster, dice } = scene;
    const group = groupOf(scene, 1 + dice.int(cluster.nodes.length));
    const killed = await Promise.all(group.map((node) => node.kill()));
    return async () => {
      await cluster.startAll(group);
      return killed.every(Boolean);
    };
  },

  async pause({ victim }) {
    victim.child?.kill('SIGSTOP');
    const { error } = await victim.call('status', [], 500);
    return async () => {
      victim.child?.kill('SIGCONT');
      return error?.code === 'NO_REPLY';
    };
  },

  partition: partition(['reset', 'hold'], false),
  'one-way': partition(['hold'], true),
  'dead-connections': partition(['dead'], false),

  async 'full-disk'({ cluster, dice }) {
    const node = /** @type {NodeProcess} */ (cluster.nodes[0]);
    const disk = /** @type {string} */ (cluster.options.smallDisk);
    if (dice.int(2) === 0) await node.call('transferLeadership', [node.id]);
    // Either below the reserve or completely full.
    const leftBytes = dice.pick([0, 8 << 20]);
    const isFull = fill(disk, leftBytes) <= leftBytes;
    if (leftBytes === 0) cluster.starved.add(node);
    return async () => {
      rmSync(join(disk, 'filler'));
      return isFull;
    };
  },

  'bit-flip': damagedFile((bytes, dice) => {
    const at = dice.int(bytes.length);
    bytes.writeUInt8(bytes.readUInt8(at) ^ (1 << dice.int(8)), at);
    return bytes;
  }),
  truncation: damagedFile((bytes, dice) => bytes.subarray(0, dice.int(bytes.length))),
};
