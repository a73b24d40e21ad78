import { join } from 'node:path';
import { mebibytes, whole } from '../lib/numbers.mjs';
import { median } from '../lib/statistics.mjs';
import { Cluster } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about = 'Whether memory stays flat at full load, with snapshots and compaction as they come.';

/** @typedef {{ seconds: number, operationsPerSecond: number, residentBytes: number[] }} Moment the leader's bytes first */

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({
  folder,
  checkouts,
  quick,
  seconds = quick ? 2 : 600,
  clients = [256],
  bytes = [256],
  log,
}) {
  const root = checkouts[0]?.root ?? '';
  const cluster = await Cluster.start({ name: 'cluster', root, folder: join(folder, 'cluster') });
  const subject = cluster.subject();
  const load = { clients: clients[0] ?? 256, bytes: bytes[0] ?? 256, durationMs: (1_000 * seconds) / 60 };
  /** @type {Moment[]} */
  const moments = [];
  const started = performance.now();
  try {
    for (let elapsed = 0; elapsed < seconds; elapsed = (performance.now() - started) / 1_000) {
      const { operations, durationMs } = await subject.load(load);
      const usages = await Promise.all(subject.members.map((member) => member.usage()));
      moments.push({
        seconds: (performance.now() - started) / 1_000,
        operationsPerSecond: (1_000 * operations) / durationMs,
        residentBytes: usages.map(({ residentBytes }) => residentBytes),
      });
      if (moments.length % 10 === 0) log(`${whole(elapsed)} of ${seconds} seconds`);
    }
  } finally {
    await cluster.stop();
  }
  const data = { moments, growth: growthOf(moments) };
  return { data, tables: [tableOf(moments, load.clients)], charts: [chartOf(moments)] };
}

/** The medians of each fifth. @param {readonly Moment[]} moments */
function fifthsOf(moments) {
  const members = moments[0]?.residentBytes ?? [];
  return Array.from({ length: 5 }, (_, fifth) => {
    const some = moments.slice((fifth * moments.length) / 5, ((fifth + 1) * moments.length) / 5);
    return {
      rate: median(some.map(({ operationsPerSecond }) => operationsPerSecond)),
      bytes: members.map((_, member) => median(some.map(({ residentBytes }) => residentBytes[member] ?? Number.NaN))),
    };
  });
}

/**
 * The last fifth relative to the second, for the member that grew most. The first fifth fills the caches.
 * @param {readonly Moment[]} moments
 */
export function growthOf(moments) {
  const [, second = [], , , last = []] = fifthsOf(moments).map(({ bytes }) => bytes);
  return Math.max(...last.map((bytes, member) => bytes / (second[member] ?? Number.NaN)));
}

/** @param {readonly Moment[]} moments @param {number} clients */
function tableOf(moments, clients) {
  return {
    title: `Resident memory over ${whole(moments.at(-1)?.seconds ?? 0)} seconds with ${clients} clients; medians of each fifth`,
    head: ['fifth', 'ops/s', 'leader MiB', 'follower 1 MiB', 'follower 2 MiB'],
    rows: fifthsOf(moments).map(({ rate, bytes }, index) => [String(index + 1), whole(rate), ...bytes.map(mebibytes)]),
  };
}

/** @param {readonly Moment[]} moments @returns {import('../report/chart.mjs').Chart} */
function chartOf(moments) {
  const members = moments[0]?.residentBytes.length ?? 0;
  return {
    name: 'soak',
    title: 'Resident memory at full load',
    xLabel: 'seconds',
    yLabel: 'MiB',
    x: moments.map(({ seconds }) => whole(seconds)),
    series: Array.from({ length: members }, (_, member) => ({
      name: member === 0 ? 'leader' : `follower ${member}`,
      values: moments.map(({ residentBytes }) => (residentBytes[member] ?? Number.NaN) / 2 ** 20),
    })),
  };
}
