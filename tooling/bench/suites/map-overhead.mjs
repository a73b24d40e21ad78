import { join } from 'node:path';
import { compare } from '../lib/compare.mjs';
import { startMapService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  "What 10,000 watchers on other keys and 100,000 leases cost writes in the leader's process, and the leader's memory while 1,024 keys are overwritten.";

const plain = 'neither';
const MiB = 1024 * 1024;

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, rounds, windowMs, quick, log, clients = [64] }) {
  const scale = quick ? 0.01 : 1;
  const [bare, loaded] = [await startMapService(join(folder, 'bare')), await startMapService(join(folder, 'loaded'))];
  try {
    const leader = await loaded.leader();
    await leader.call('addWatchers', 10_000 * scale);
    await leader.call('addLeases', 100_000 * scale);
    const subjects = [
      { ...bare.local, name: plain },
      { ...loaded.local, name: '10,000 watchers and 100,000 leases' },
    ];
    const points = clients.map((count) => ({ clients: count, bytes: 256 }));
    const rows = await compare(subjects, points, { rounds, windowMs, quick, log });
    const memory = [];
    for (let step = 0, writes = 0; step < 8; step++) {
      writes += (await bare.local.load({ clients: 1_024, bytes: 256, durationMs: 4 * windowMs })).operations;
      memory.push({ writes, ...(await (await bare.leader()).call('memory')) });
    }
    const costs = {
      title: 'Writes beside watchers and leases',
      head: ['', 'clients', 'writes/s', 'ratio', 'CPU µs per write'],
      rows: rows.map(({ subject, clients: count, median, against }) => [
        subject,
        String(count),
        median.operationsPerSecond.toFixed(0),
        (against[plain]?.operationsPerSecond ?? 1).toFixed(2),
        median.cpuMicrosPerOperation.toFixed(1),
      ]),
    };
    const growth = {
      title: "The leader's memory under overwriting",
      head: ['further writes', 'live MiB', 'resident MiB'],
      rows: memory.map(({ writes, liveBytes, residentBytes }) =>
        [writes, liveBytes / MiB, residentBytes / MiB].map((n) => n.toFixed(0)),
      ),
    };
    return { data: { rows, memory }, tables: [costs, growth] };
  } finally {
    await Promise.all([bare.local.stop(), loaded.local.stop()]);
  }
}
