import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { short, whole } from '../lib/numbers.mjs';
import { profile } from '../lib/profiling.mjs';
import { Cluster } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about =
  "Where the time of a write goes: the main threads of the leader and one follower under a sampling profiler. Time in Node and native code is attributed to its caller. The disk's time includes waiting for the sync.";

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, checkouts, clients = [1, 64, 1_024], bytes = [256], windowMs, quick }) {
  const root = checkouts[0]?.root ?? '';
  const cluster = await Cluster.start({ name: 'cluster', root, folder: join(folder, 'cluster') });
  try {
    const profiles = join(folder, 'profiles');
    await mkdir(profiles);
    /** @type {import('../lib/profiling.mjs').MemberProfile[]} */
    const members = [];
    for (const count of clients) {
      const point = { clients: count, bytes: bytes[0] ?? 256 };
      members.push(...(await profile(cluster.subject(), point, { folder: profiles, windowMs, quick })));
    }
    const data = members.map(({ member, clients: count, busyMicros, cpuMicros, allocatedBytes, stages }) => ({
      ...{ member, clients: count, busyMicros, cpuMicros, allocatedBytes, stages },
    }));
    return { data: { members: data }, tables: [tableOf(members)] };
  } finally {
    await cluster.stop();
  }
}

/**
 * @param {readonly import('../lib/profiling.mjs').MemberProfile[]} members
 * @returns {import('../report/table.mjs').Table}
 */
function tableOf(members) {
  const row = (/** @type {string} */ name, /** @type {(member: typeof members[number]) => number} */ of) => [
    name,
    ...members.map((member) => short(of(member))),
  ];
  const stages = [...new Set(members.flatMap((member) => member.stages.map(({ name }) => name)))];
  return {
    title: 'Microseconds of a main thread per write',
    head: ['', ...members.map(({ member, clients }) => `${whole(clients)} clients, ${member}`)],
    rows: [
      ...stages.map((stage) => row(stage, ({ stages: own }) => own.find(({ name }) => name === stage)?.amount ?? 0)),
      row('all', ({ busyMicros }) => busyMicros),
      row('all, without waiting', ({ cpuMicros }) => cpuMicros),
      row('bytes allocated', ({ allocatedBytes }) => allocatedBytes),
    ],
  };
}
