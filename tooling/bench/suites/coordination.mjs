import { join } from 'node:path';
import { measure } from '../lib/measure.mjs';
import { median } from '../lib/statistics.mjs';
import { startEtcd } from '../subjects/etcd.mjs';
import { startMapService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  'Lock handovers, the delay from a write to its watcher, and writes, through `@raft/client` and beside etcd through `etcd3`. Each has three members with its defaults, and clients in a process of their own that talk to the leader.';

/** @typedef {import('../lib/measure.mjs').Subject} Subject */

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, rounds, windowMs, quick, log, clients: writers = [1, 64, 256] }) {
  const { remote: ours } = await startMapService(join(folder, 'map'));
  const etcd = await startEtcd(join(folder, 'etcd'));
  /** @type {[what: string, clients: number, ours: string, theirs: string][]} */
  const cases = [
    ...writers.map((count) => /** @type {[string, number, string, string]} */ (['write', count, 'put', 'put'])),
    ['write to watcher', 1, 'watch', 'watch'],
    ['lock and release', 1, 'lock', 'lock'],
    ["lock handover; etcd3's lock, retried", 8, 'lock', 'lock'],
    ["lock handover; etcd3's election", 8, 'lock', 'election'],
  ];
  try {
    const rows = [];
    for (const [what, clients, ourOperation, theirOperation] of cases) {
      log(`${what}, ${clients} clients`);
      const subjects = [doing(ours, ourOperation), doing(etcd, theirOperation)];
      rows.push({
        what,
        clients,
        ...(await pair(subjects, clients, { rounds, windowMs, warmUpMs: quick ? 0 : 2_000 })),
      });
    }
    const ms = (/** @type {number} */ micros) => (micros / 1_000).toFixed(2);
    const table = {
      title: 'Remote clients beside etcd',
      head: ['', 'clients', 'per second', 'etcd', 'ratio', 'p50 ms', 'etcd', 'p99 ms', 'etcd'],
      rows: rows.map(({ what, clients, ratio, perSecond, p50Micros, p99Micros }) => [
        what,
        String(clients),
        ...perSecond.map((rate) => rate.toFixed(0)),
        ratio.toFixed(2),
        ...[...p50Micros, ...p99Micros].map(ms),
      ]),
    };
    return { data: { rows }, tables: [table] };
  } finally {
    await Promise.all([ours.stop(), etcd.stop()]);
  }
}

/** @param {Subject} subject @param {string} operation @returns {Subject} */
function doing(subject, operation) {
  return { ...subject, load: (load) => subject.load(Object.assign({ operation }, load)) };
}

/**
 * Medians of alternating windows: ours first, then etcd's.
 * @param {Subject[]} subjects
 * @param {number} clients
 * @param {{ rounds: number, windowMs: number, warmUpMs: number }} options
 */
async function pair(subjects, clients, { rounds, windowMs, warmUpMs }) {
  const point = { clients, bytes: 256 };
  const sides = subjects.map((subject) => ({
    subject,
    samples: /** @type {import('../lib/measure.mjs').Sample[]} */ ([]),
  }));
  for (const subject of subjects) await subject.load({ ...point, durationMs: warmUpMs });
  for (let round = 0; round < rounds; round++) {
    for (const { subject, samples } of round % 2 === 0 ? sides : sides.toReversed()) {
      const sample = await measure(subject, point, windowMs);
      if (sample.failures > 0) throw new Error(`${sample.failures} operations failed ${subject.name}`);
      samples.push(sample);
    }
  }
  /** @param {keyof import('../lib/measure.mjs').Sample} name */
  const of = (name) => sides.map(({ samples }) => samples.map((sample) => sample[name]));
  const [own = [], theirs = []] = of('operationsPerSecond');
  return {
    ratio: median(own.map((rate, i) => rate / (theirs[i] ?? Number.NaN))),
    perSecond: [own, theirs].map(median),
    p50Micros: of('p50Micros').map(median),
    p99Micros: of('p99Micros').map(median),
  };
}
