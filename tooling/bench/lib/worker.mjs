import { readFile, writeFile } from 'node:fs/promises';
import { Session } from 'node:inspector/promises';
import { inspect } from 'node:util';
import { summariseAllocations } from './profile.mjs';

/**
 * What a process has used: CPU microseconds since its start, and bytes of memory now.
 *
 * @typedef {{ cpuMicros: number, residentBytes: number }} Usage
 */

/** What every worker can do besides its own methods. */
const common = {
  /** @returns {Usage} */
  usage() {
    const { user, system } = process.cpuUsage();
    return { cpuMicros: user + system, residentBytes: process.memoryUsage.rss() };
  },
  /** Nanoseconds that the main thread alone has run; undefined where the system does not tell. */
  async mainThreadNanos() {
    const file = `/proc/self/task/${process.pid}/schedstat`;
    const text = await readFile(file, 'utf8').catch(() => undefined);
    return text === undefined ? undefined : Number(text.split(' ', 1)[0]);
  },
  async startProfile() {
    session.connect();
    await session.post('Profiler.enable');
    await session.post('Profiler.setSamplingInterval', { interval: 250 });
    await session.post('Profiler.start');
  },
  /** Writes what was sampled since `startProfile`, for Chrome's DevTools too. @param {string} file */
  async stopProfile(file) {
    const { profile } = await session.post('Profiler.stop');
    session.disconnect();
    await writeFile(file, JSON.stringify(profile));
  },
  async startAllocations() {
    session.connect();
    await session.post('HeapProfiler.startSampling', {
      samplingInterval: 16_384,
      includeObjectsCollectedByMajorGC: true,
      includeObjectsCollectedByMinorGC: true,
    });
  },
  /** Allocations since `startAllocations`, by function, including collected ones. */
  async stopAllocations() {
    const { profile } = await session.post('HeapProfiler.stopSampling');
    session.disconnect();
    return summariseAllocations(profile.head);
  },
};
const session = new Session();

/** @typedef {typeof common} CommonMethods */

/**
 * Serves the parent's calls, and exits with the parent.
 * @param {Record<string, (...args: never[]) => unknown>} methods
 */
export function serve(methods) {
  /** @type {Record<string, (...args: never[]) => unknown>} */
  const all = { ...common, ...methods };
  process.on('message', async (/** @type {import('./worker-process.mjs').Call} */ { id, method, args }) => {
    try {
      process.send?.({ id, result: await all[method]?.(.../** @type {never[]} */ (args)) });
    } catch (error) {
      process.send?.({ id, error: inspect(error) });
    }
  });
  process.on('disconnect', () => process.exit());
}
