import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../../processes/ports.mjs';
import { Worker } from '../../processes/worker.mjs';
import { memberOf } from '../lib/instruments.mjs';

/**
 * The least that a Node program needs for a lone write: a thread sends it to two other processes, all three sync it,
 * and the first acknowledgement ends it. There is no Raft, no encoding, no checksum and no heartbeat.
 * @param {string} folder
 * @returns {Promise<import('../lib/measure.mjs').Subject>}
 */
export async function startFloor(folder) {
  /** @type {(name: string) => Worker<import('../floor/member.mjs').FloorMethods>} */
  const spawned = (name) => new Worker(name, new URL('../floor/member.mjs', import.meta.url));
  const ownFolder = () => mkdtempSync(join(folder, 'floor-'));
  const ports = await freePorts(2);
  const leader = spawned('leader');
  const followers = await Promise.all(
    ports.map(async (port, i) => {
      const follower = spawned(`follower ${i + 1}`);
      await follower.call('start', { folder: ownFolder(), port });
      return follower;
    }),
  );
  await leader.call('start', { folder: ownFolder(), ports });
  const workers = [leader, ...followers];
  return {
    name: 'Node without Raft',
    members: workers.map((worker) => memberOf(worker.name, worker)),
    load: (load) => leader.call('load', load),
    stop: async () => void (await Promise.all(workers.map((worker) => worker.kill()))),
  };
}
