import { join } from 'node:path';
import { takeTurns } from '../lib/compare.mjs';
import { medianInterval } from '../lib/statistics.mjs';
import { Cluster } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about =
  'The cost of observability: CPU per write with all metrics, or with a tracer but no SDK, relative to the same cluster without. Medians of paired windows, with 95% confidence intervals.';

/** Fewer pairs tell little. */
const minPairs = 20;
const unobserved = 'nothing';

/** @typedef {import('../lib/statistics.mjs').Interval & { what: string, clients: number, pairs: number }} Cost */

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, checkouts, clients = [16, 256], bytes = [256], quick, windowMs, log, ...context }) {
  const root = checkouts[0]?.root ?? '';
  const rounds = quick ? context.rounds : Math.max(context.rounds, minPairs);
  const cluster = await Cluster.start({ name: 'cluster', root, folder: join(folder, 'cluster') });
  try {
    // The baseline runs between the others, so that it is adjacent to each.
    const ways = /** @type {const} */ (['metrics', unobserved, 'tracing off']);
    const subjects = ways.map((way) => observed(cluster, way));
    /** @type {Cost[]} */
    const costs = [];
    for (const count of clients) {
      log(`${count} clients, ${rounds} pairs`);
      const point = { clients: count, bytes: bytes[0] ?? 256 };
      costs.push(...costsOf(await takeTurns(subjects, point, { rounds, windowMs, quick }), count));
    }
    return { data: { costs }, tables: [tableOf(costs)] };
  } finally {
    await cluster.stop();
  }
}

/**
 * @param {ReadonlyMap<import('../lib/measure.mjs').Subject, readonly import('../lib/measure.mjs').Sample[]>} samples
 * @param {number} clients
 * @returns {Cost[]}
 */
function costsOf(samples, clients) {
  const cpu = [...samples].map(([{ name }, own]) => ({ name, micros: own.map((one) => one.cpuMicrosPerOperation) }));
  const base = cpu.find(({ name }) => name === unobserved)?.micros ?? [];
  return cpu
    .filter(({ name }) => name !== unobserved)
    .map(({ name, micros }) => {
      const ratios = micros.map((own, i) => own / (base[i] ?? Number.NaN));
      return { what: name, clients, pairs: ratios.length, ...medianInterval(ratios) };
    });
}

/**
 * @param {Cluster} cluster
 * @param {import('../cluster/observing.mjs').Way} way
 * @returns {import('../lib/measure.mjs').Subject}
 */
function observed(cluster, way) {
  const subject = cluster.subject({ name: way });
  return {
    ...subject,
    get members() {
      return subject.members;
    },
    load: async (load) => {
      await Promise.all(cluster.ids.map((id) => cluster.member(id).call('observe', way)));
      return subject.load(load);
    },
  };
}

/** @param {readonly Cost[]} costs @returns {import('../report/table.mjs').Table} */
function tableOf(costs) {
  const percent = (/** @type {number} */ ratio) => `${(100 * (ratio - 1)).toFixed(1)} %`;
  return {
    title: 'CPU per write on top of that of an unobserved cluster',
    head: ['', 'clients', 'pairs', 'median', 'at least', 'at most'],
    rows: costs.map(({ what, clients, pairs, median, low, high }) => [
      what,
      ...[clients, pairs].map(String),
      ...[median, low, high].map(percent),
    ]),
  };
}
