import { overloadColumns, overloadRows } from '../figures/overload.mjs';
import { startEtcd, startOurs } from '../overload/subjects.mjs';

/** For the list of suites and the report. */
export const about =
  'Writes that arrive at 0.5 to 5 times the measured capacity, without waiting for answers: `joinCluster`, also with a timeout so long that its client reaches `maxPendingCalls`, a slow state machine, our etcd port, and etcd 3.5.';

/**
 * @typedef {import('../overload/subjects.mjs').Subject} Subject
 *
 * @typedef {object} Plan
 * @property {string} name
 * @property {number} clients the callers that measure the capacity
 * @property {() => Promise<Subject>} start
 * @property {boolean} [fills] whether its calls wait until the client has `maxPendingCalls` of them
 *
 * @typedef {object} Spike
 * @property {number} load the planned rate, as a multiple of the capacity
 * @property {number} sent the rate that the callers reached, likewise
 * @property {number} served the rate of timely successes, likewise
 * @property {number} rejected a share of the calls
 * @property {number} unknown a share of the calls
 * @property {number} peakBytes the resident memory of the leader's process
 * @property {number} recoveryMs
 * @property {boolean} hasRecovered false if calls still failed when the measurement ended
 *
 * @typedef {{ subjects: { name: string, capacity: number, spikes: Spike[] }[] }} Overloads
 */

const loads = [0.5, 1, 2.5, 5];
/** The load after a spike, as a share of the capacity. */
const calmLoad = 0.25;
const bytes = 256;
/** The default of the client's option, which `joinCluster` keeps. */
const maxPendingCalls = 100_000;

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, checkouts, windowMs, log }) {
  /** @type {Plan[]} */
  const plans = checkouts.flatMap(({ root, suffix }) => [
    { name: `joinCluster${suffix}`, clients: 512, start: () => startOurs(folder, root, 'map') },
    { name: `at its client's limit${suffix}`, clients: 512, start: () => startOurs(folder, root, 'map'), fills: true },
    { name: `commands of 20 ms${suffix}`, clients: 16, start: () => startOurs(folder, root, 'slow') },
    { name: `our etcd port${suffix}`, clients: 512, start: () => startOurs(folder, root, 'etcd port') },
  ]);
  /** @type {Overloads} */
  const data = { subjects: [] };
  plans.push({ name: 'etcd', clients: 512, start: () => startEtcd(folder) });
  for (const { name, clients, start, fills = false } of plans) {
    const subject = await start();
    try {
      const warmUp = { clients, bytes, durationMs: 3 * windowMs };
      await subject.rate(warmUp);
      const capacity = await subject.rate({ clients, bytes, durationMs: 1.5 * windowMs });
      if (capacity === 0) throw new Error(`no write of "${name}" has succeeded`);
      const spikes = [];
      // The calls that fill the client use two thirds of this timeout, so only the limit rejects any.
      const timeoutMs = fills ? Math.ceil((1_500 * maxPendingCalls) / capacity) : windowMs;
      for (const load of fills ? [2.5] : loads) {
        log(`${name}: ${load} times ${Math.round(capacity)} writes a second`);
        // This write waits behind what the previous spike has left.
        await subject.rate({ clients: 1, bytes, durationMs: 50 });
        spikes.push(await measureSpike(subject, capacity, load, timeoutMs));
      }
      data.subjects.push({ name, capacity, spikes });
    } finally {
      await subject.stop();
    }
  }
  const title = `Spikes of writes with a timeout of ${windowMs} ms`;
  return { data, tables: [{ title, head: overloadColumns, rows: overloadRows(data) }] };
}

/** @param {Subject} subject @param {number} capacity @param {number} load @param {number} timeoutMs @returns {Promise<Spike>} */
async function measureSpike(subject, capacity, load, timeoutMs) {
  const spike = { perSecond: load * capacity, durationMs: 4 * timeoutMs };
  const calm = { perSecond: calmLoad * capacity, durationMs: 2.5 * timeoutMs };
  let peakBytes = 0;
  const sample = async () => {
    const { residentBytes } = await subject.leader.usage();
    peakBytes = Math.max(peakBytes, residentBytes);
  };
  // A sample may outlast its process. If the leader has died, the last one fails the run.
  const timer = setInterval(() => sample().catch(() => {}), 250);
  const outcomes = await subject.spike({ spike, calm, timeoutMs, bytes }).finally(() => clearInterval(timer));
  await sample();
  const { sent, served, rejected, unknown, recoveryMs } = outcomes;
  return {
    load,
    sent: (1_000 * sent) / spike.durationMs / capacity,
    served: (1_000 * served) / (spike.durationMs - timeoutMs) / capacity,
    rejected: rejected / sent,
    unknown: unknown / sent,
    peakBytes,
    recoveryMs,
    hasRecovered: recoveryMs < 0.9 * calm.durationMs,
  };
}
