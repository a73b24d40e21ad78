// What operators do, on purpose and by accident.
import { cpSync, existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from './cluster.mjs';

/** @typedef {import('./faults.mjs').Fault} Fault @typedef {import('./cluster.mjs').Cluster} Cluster */

/** Longer than a reboot that dead-server cleanup must not mistake for a death. */
const REBOOT_MS = 11_000;

/** @param {Cluster} cluster @param {string} id */
function remove(cluster, id) {
  return eventually(`${id} is removed`, async () => {
    const leader = await cluster.leader();
    await leader.call('removeNode', [id]);
    return (await leader.call('status', [])).value?.members.every((member) => member.id !== id);
  });
}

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
      return moved.every(({ port }, i) => port !== ports[i]);
    };
  };

/** @param {(cluster: Cluster) => Parameters<Cluster['start']>[1]} mistake @param {RegExp} cause @returns {Fault} */
const wrongStart =
  (mistake, cause) =>
  async ({ cluster, victim }) => {
    await victim.stop();
    await cluster.start(victim, mistake(cluster));
    const { message } = await eventually(`${victim.id} refuses to start`, () => cluster.failureOf(victim));
    await victim.kill();
    return async () => {
      await cluster.start(victim);
      return cause.test(message);
    };
  };

/** @type {Record<string, Fault>} */
export const accidents = {
  async churn({ cluster, victim }) {
    await remove(cluster, victim.id);
    await victim.kill();
    cluster.wipe(victim);
    return async () => {
      await eventually(`${victim.id} is added`, async () => {
        const leader = await cluster.leader();
        await leader.call('addNode', [victim.id, victim.host, victim.port], 500);
        return (await leader.call('status', [])).value?.learners.includes(victim.id);
      });
      await cluster.start(victim);
      return true;
    };
  },

  'move-one': move(false),
  'move-all': move(true),
  'no-key': wrongStart(() => ({ withoutKey: true }), /encrypt/i),
  'other-storage': wrongStart(
    ({ options }) => ({ storage: options.storage === 'sqlite' ? 'lmdb' : 'sqlite' }),
    /storage\.type/,
  ),

  async 'lost-disk'({ cluster, victim }) {
    await victim.kill();
    const hadData = existsSync(victim.data);
    cluster.wipe(victim);
    cluster.harmed.add(victim);
    return async () => {
      await cluster.start(victim);
      return hadData;
    };
  },

  async 'old-copy'({ cluster, load, victim }) {
    const copy = join(cluster.options.folder, 'old-copy');
    await victim.kill();
    cpSync(victim.data, copy, { recursive: true });
    await cluster.start(victim);
    await cluster.settle();
    // The copy lacks a write that this very node has acknowledged.
    await load.timeToWrite([victim]);
    await victim.kill();
    cluster.wipe(victim);
    cpSync(copy, victim.data, { recursive: true });
    rmSync(copy, { recursive: true });
    cluster.harmed.add(victim);
    return async () => {
      await cluster.start(victim);
      return true;
    };
  },

  async 'restore-all'({ cluster, load, victim }) {
    const backup = join(cluster.options.folder, 'backup');
    const kept = load.ledger.length;
    await eventually('a backup is taken', async () => (await victim.call('backup', [backup])).error === undefined);
    const writtenAfter = `after-backup/${load.epochs.length}`;
    await eventually('a write follows the backup', async () => (await victim.call('set', [writtenAfter, 1])).value);
    return async () => {
      await load.stop();
      await load.audit(victim);
      await Promise.all(cluster.nodes.map((node) => node.kill()));
      for (const node of cluster.nodes) cluster.wipe(node);
      load.beginEpoch(kept);
      await cluster.startAll(cluster.nodes, { restoreFrom: backup });
      load.start(cluster.nodes);
      return async () => {
        const reply = await eventually('the restored cluster is read', async () => {
          const attempt = await victim.call('get', [writtenAfter]);
          return attempt.error === undefined ? attempt : undefined;
        });
        return reply.value === null;
      };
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

  async 'unreachable-member'({ cluster, victim }) {
    // Nothing listens on port 1 of the victim's own loopback address.
    const { error } = await victim.call('addNode', ['absent', victim.host, 1], 40_000);
    return async () => {
      await remove(cluster, 'absent');
      return error?.code === 'RAFT_CATCH_UP_TIMEOUT';
    };
  },
};
