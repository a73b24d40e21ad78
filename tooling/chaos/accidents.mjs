// Operator actions and mistakes.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../processes/until.mjs';

/** @typedef {import('./faults.mjs').Fault} Fault */

/** Longer than a reboot that dead-server cleanup must not mistake for a death. */
const REBOOT_MS = 11_000;

/** In all, more than a small disk holds. */
const LARGE_WRITES = 140;
const LARGE_BYTES = 1_000_000;

/** @param {boolean} isAll @returns {Fault} */
const move =
  (isAll) =>
  async ({ cluster, victim }) => {
    const moved = isAll ? cluster.nodes : [victim];
    const ports = moved.map(({ port }) => port);
    await Promise.all(moved.map((node) => node.stop()));
    return async () => {
      for (const node of moved) await cluster.relocate(node);
      await cluster.startAll(moved);
      if (!isAll) await cluster.update(victim);
      return moved.every(({ port }, i) => port !== ports[i]);
    };
  };

/** @type {Record<string, Fault>} */
export const accidents = {
  async churn({ cluster, victim }) {
    await cluster.remove(victim.id);
    await victim.kill();
    await cluster.wipe(victim);
    return async () => {
      await cluster.start(victim);
      await cluster.add(victim);
      return true;
    };
  },

  'move-one': move(false),
  'move-all': move(true),

  async 'lost-disk'({ cluster, victim }) {
    await victim.kill();
    const hadData = await cluster.options.stores.hasData(victim);
    await cluster.wipe(victim);
    cluster.harmed.add(victim);
    return async () => {
      await cluster.start(victim);
      return hadData;
    };
  },

  async 'old-copy'({ cluster, load, victim }) {
    const copy = join(cluster.options.folder, 'old-copy');
    await victim.kill();
    await cluster.options.stores.copy(victim, copy);
    await cluster.start(victim);
    await cluster.settle();
    // The copy lacks a write that this very node has acknowledged.
    await until(`${victim.id} writes`, async () => (await load.append(victim)).value);
    await victim.kill();
    await cluster.options.stores.wipe(victim);
    await cluster.options.stores.putBack(victim, copy);
    rmSync(copy, { recursive: true });
    cluster.harmed.add(victim);
    return async () => {
      await cluster.start(victim);
      return true;
    };
  },

  async 'rolling-restart'({ cluster, victim }) {
    const stopped = [];
    for (const node of cluster.nodes.filter((other) => other !== victim)) {
      stopped.push(await node.stop());
      await cluster.start(node);
      await cluster.settle();
    }
    stopped.push(await victim.stop());
    await sleep(REBOOT_MS);
    const isEach = stopped.every(Boolean);
    return async () => {
      await cluster.start(victim);
      return isEach;
    };
  },

  async 'large-values'({ victim }) {
    /** @param {number} bytes */
    const write = (bytes) =>
      until('a large write succeeds', async () => (await victim.call('setLarge', [bytes])).value);
    for (let i = 0; i < LARGE_WRITES; i++) await write(LARGE_BYTES);
    await write(0);
    return async () => true;
  },
};
