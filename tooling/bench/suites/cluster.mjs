import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { measureSubjects, resultOf } from '../lib/comparison.mjs';
import { Cluster } from '../subjects/cluster.mjs';
import { startProbe } from '../subjects/probe.mjs';

/** For the list of suites and the report. */
export const about =
  "Three processes on sockets and disks, every option at its default, a state machine that counts; the clients call `apply` in the leader's process.";

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  return compareParts(context, { transports: ['tcp'], storages: ['sqlite'], bytes: [256] });
}

/**
 * Measures each transport with each storage, one pair at a time, so that they do not interfere.
 * @param {import('../run.mjs').Context} context what is asked for in it comes before `defaults`
 * @param {{ transports: string[], storages: string[], bytes: number[] }} defaults
 */
export async function compareParts(context, defaults) {
  const { checkouts, folder, transports = defaults.transports, storages = defaults.storages } = context;
  const points = { clients: [1, 16, 64, 256, 1_024], bytes: defaults.bytes };
  const groups = [];
  for (const transport of transports) {
    for (const storage of storages) {
      const place = join(folder, `${transport}-${storage}`.replaceAll('/', '-'));
      const group = await measureSubjects(context, points, async function* () {
        // The probe has three nodes on this disk and loopback.
        if (Object.keys(context.conditions).length === 0) yield await startProbe(join(place, 'probe'));
        for (const { suffix, root } of checkouts) {
          const name = `${transport} + ${storage}${suffix}`;
          const cluster = await Cluster.start({
            ...context.conditions,
            name,
            root,
            transport,
            storage,
            folder: join(place, `cluster${suffix}`),
          });
          yield cluster.subject();
        }
      });
      groups.push(group);
      await rm(place, { recursive: true });
    }
  }
  return resultOf(context.suite, groups);
}
