/**
 * A running system under test.
 *
 * @typedef {object} Subject
 * @property {string} name
 * @property {boolean} [hasNoJit] so it needs no warm-up
 * @property {readonly Member[]} members its processes, the leader's first
 * @property {(load: Point & { durationMs: number }) => Promise<import('./load.mjs').Window>} load
 *   resolves once no member has anything left to do
 * @property {() => Promise<void>} stop
 *
 * @typedef {object} Member
 * @property {string} name
 * @property {number} pid
 * @property {() => Promise<import('./instruments.mjs').Usage>} usage
 * @property {import('./instruments.mjs').MeasuredWorker} [worker] where it is one of ours: it can be profiled
 *
 * @typedef {'put' | 'get' | 'lock' | 'election' | 'watch'} Operation `election` is etcd's lock that waits, and our lock
 *   again. `watch` writes a key and waits until a watcher has seen it, with one client.
 *
 * @typedef {object} Point one load
 * @property {Operation} operation
 * @property {number} clients
 * @property {number} bytes of a command
 * @property {number} [perSecond] the most operations of each client
 *
 * @typedef {object} Sample one window
 * @property {number} operations
 * @property {number} operationsPerSecond
 * @property {number} p50Micros
 * @property {number} p99Micros
 * @property {number} p999Micros
 * @property {number} cpuMicrosPerOperation over all processes, those of the clients included
 * @property {number} residentBytes over all processes
 * @property {number} firstResidentBytes of the first process: the leader's
 * @property {number} failures
 */

/**
 * Measures one window.
 * @param {Subject} subject
 * @param {Point} point
 * @param {number} durationMs
 * @returns {Promise<Sample>}
 */
export async function measure(subject, point, durationMs) {
  const load = { ...point, durationMs };
  const before = await usageOf(subject);
  const { operations, failures, failure, durationMs: took, latencyMicros } = await subject.load(load);
  const after = await usageOf(subject);
  if (operations === 0) throw new Error(`${subject.name} completed no operation within ${durationMs} ms: ${failure}`);
  return {
    operations,
    operationsPerSecond: (1_000 * operations) / took,
    p50Micros: latencyMicros.p50,
    p99Micros: latencyMicros.p99,
    p999Micros: latencyMicros.p999,
    cpuMicrosPerOperation: (after.cpuMicros - before.cpuMicros) / operations,
    residentBytes: after.residentBytes,
    firstResidentBytes: after.firstResidentBytes,
    failures,
  };
}

/** @param {Subject} subject */
async function usageOf({ members }) {
  const usages = await Promise.all(members.map((member) => member.usage()));
  return {
    cpuMicros: usages.reduce((sum, { cpuMicros }) => sum + cpuMicros, 0),
    residentBytes: usages.reduce((sum, { residentBytes }) => sum + residentBytes, 0),
    firstResidentBytes: usages[0]?.residentBytes ?? 0,
  };
}
