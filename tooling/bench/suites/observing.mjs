import { join } from 'node:path';
import { freePorts } from '../../services/ports.mjs';
import { takeTurns } from '../lib/compare.mjs';
import { medianInterval } from '../lib/statistics.mjs';
import { prepare } from '../lib/warm-up.mjs';
import { WorkerProcess } from '../lib/worker-process.mjs';

/** For the list of suites and the report. */
export const about =
  'The cost of observability: CPU per write with all metrics, or with a tracer but no SDK, relative to the same cluster without. Its three members, of the default stack, share one process. Medians of paired windows, with 95% confidence intervals.';

/** Many short windows, because the speed of a shared machine changes within seconds. */
const minPairs = 60;
const defaultWindowMs = 150;
const unobserved = 'nothing';

/** @typedef {import('../lib/statistics.mjs').Interval & { what: string, clients: number, pairs: number }} Cost */

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, checkouts, clients = [16, 256], bytes = [256], quick, seconds, log, ...context }) {
  const root = checkouts[0]?.root ?? '';
  const rounds = quick ? context.rounds : Math.max(context.rounds, minPairs);
  const windowMs = seconds === undefined ? defaultWindowMs : context.windowMs;
  /** @type {WorkerProcess<import('../cluster/observed.mjs').ObservedMethods>} */
  const cluster = new WorkerProcess('the cluster', new URL('../cluster/observed.mjs', import.meta.url));
  try {
    await cluster.call('start', { root, folder: join(folder, 'cluster'), ports: await freePorts(3) });
    // The baseline runs between the others, so that it is adjacent to each.
    const ways = /** @type {const} */ (['metrics', unobserved, 'tracing off']);
    /** @type {import('../lib/measure.mjs').Subject[]} */
    const subjects = ways.map((way) => ({
      name: way,
      members: [{ name: 'cluster', usage: () => cluster.call('usage') }],
      load: (load) => cluster.call('load', load, way),
      stop: () => cluster.kill(),
    }));
    /** @type {Cost[]} */
    const costs = [];
    for (const count of clients) {
      log(`${count} clients, ${rounds} pairs`);
      const point = { clients: count, bytes: bytes[0] ?? 256 };
      if (!quick) await prepare(subjects, point, windowMs);
      costs.push(...costsOf(await takeTurns(subjects, point, { rounds, windowMs, quick: true }), count));
    }
    return { data: { costs }, tables: [tableOf(costs)] };
  } finally {
    await cluster.kill();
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
