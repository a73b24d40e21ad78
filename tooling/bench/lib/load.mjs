import { createHistogram } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * @typedef {object} Load
 * @property {number} clients how many callers there are, each with one operation under way at a time
 * @property {number} [perSecond] the most operations of each caller
 * @property {number} durationMs
 *
 * @typedef {object} Window the result of a load
 * @property {number} operations
 * @property {number} failures
 * @property {string | undefined} failure the first one
 * @property {number} durationMs from the first call to the last answer
 * @property {{ p50: number, p99: number, p999: number }} latencyMicros
 */

/** With many clients, only one operation in this many is timed, because reading the clock is as costly as a client. */
const maxTimedEvery = 8;

/**
 * Closed-loop clients: each begins its next operation when the last one has been answered, and `perSecond` allows it.
 * @param {Load} load
 * @param {(client: number) => Promise<unknown>} operation
 * @returns {Promise<Window>}
 */
export async function runLoad({ clients, perSecond, durationMs }, operation) {
  const nanos = createHistogram();
  const timedEvery = Math.min(clients, maxTimedEvery);
  let operations = 0;
  let failures = 0;
  /** @type {string | undefined} */
  let failure;
  let over = false;
  setTimeout(() => {
    over = true;
  }, durationMs);

  /** @param {number} client */
  const runClient = async (client) => {
    for (let turn = client; !over; turn++) {
      const from = turn % timedEvery === 0 ? performance.now() : 0;
      try {
        await operation(client);
        operations += 1;
      } catch (error) {
        failures += 1;
        failure ??= String(error);
      }
      if (from !== 0) nanos.record(Math.max(1, Math.round(1e6 * (performance.now() - from))));
      if (perSecond !== undefined)
        await sleep(Math.max(1, started + (1_000 * (turn - client + 1)) / perSecond - performance.now()));
    }
  };
  const started = performance.now();
  await Promise.all(Array.from({ length: clients }, (_, client) => runClient(client)));
  const micros = (/** @type {number} */ percent) => nanos.percentile(percent) / 1_000;
  return {
    operations,
    failures,
    failure,
    durationMs: performance.now() - started,
    latencyMicros: { p50: micros(50), p99: micros(99), p999: micros(99.9) },
  };
}
