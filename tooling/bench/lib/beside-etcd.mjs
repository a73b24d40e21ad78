import { measure } from './measure.mjs';
import { median } from './statistics.mjs';
import { prepare } from './warm-up.mjs';

/** @typedef {import('./measure.mjs').Subject} Subject */
/** @typedef {[what: string, clients: number, ours: string, theirs: string, subject?: Subject]} Case */

/**
 * Measures each case on both subjects, and stops them.
 * @param {string} title
 * @param {{ ours: Subject, etcd: Subject }} subjects
 * @param {Case[]} cases
 * @param {import('../run.mjs').Context} context
 * @returns {Promise<import('../run.mjs').Result>}
 */
export async function besideEtcd(title, { ours, etcd }, cases, { rounds, windowMs, quick, log }) {
  try {
    const rows = [];
    for (const [what, clients, ourOperation, theirOperation, subject = ours] of cases) {
      log(`${what}, ${clients} clients`);
      const subjects = [doing(subject, ourOperation), doing(etcd, theirOperation)];
      // With one client, code runs once per operation, and the JIT needs thousands of them.
      if (clients === 1 && !quick) await prepare(subjects, { clients, bytes: 256 }, windowMs);
      rows.push({
        what,
        clients,
        ...(await pair(subjects, clients, { rounds, windowMs, warmUpMs: quick ? 0 : 2_000 })),
      });
    }
    const ms = (/** @type {number} */ micros) => (micros / 1_000).toFixed(2);
    const table = {
      title,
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
    samples: /** @type {import('./measure.mjs').Sample[]} */ ([]),
  }));
  for (const subject of subjects) await subject.load({ ...point, durationMs: warmUpMs });
  for (let round = 0; round < rounds; round++) {
    for (const { subject, samples } of round % 2 === 0 ? sides : sides.toReversed()) {
      const sample = await measure(subject, point, windowMs);
      if (sample.failures > 0) throw new Error(`${sample.failures} operations failed ${subject.name}`);
      samples.push(sample);
    }
  }
  /** @param {keyof import('./measure.mjs').Sample} name */
  const of = (name) => sides.map(({ samples }) => samples.map((sample) => sample[name]));
  const [own = [], theirs = []] = of('operationsPerSecond');
  return {
    ratio: median(own.map((rate, i) => rate / (theirs[i] ?? Number.NaN))),
    perSecond: [own, theirs].map(median),
    p50Micros: of('p50Micros').map(median),
    p99Micros: of('p99Micros').map(median),
  };
}
