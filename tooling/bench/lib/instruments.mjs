import { writeFile } from 'node:fs/promises';
import { summarise, summariseAllocations } from './profile.mjs';

/**
 * What a process has used: CPU microseconds and thread switches since its start, and bytes of memory now.
 * @typedef {{ cpuMicros: number, switches: number, residentBytes: number }} Usage
 */

/** @type {Awaited<ReturnType<typeof import('./threads.mjs').inspectThreads>>} */
let threads;

async function connect() {
  threads = await (await import('./threads.mjs')).inspectThreads();
}

/** @param {string} method @param {object} [params] */
const postToAll = (method, params) => Promise.all(threads.posts.map((post) => post(method, params)));

/** Each thread's profile. @template T @param {string} method @returns {Promise<T[]>} */
async function finish(method) {
  const results = /** @type {{ profile: T }[]} */ (await postToAll(method));
  threads.disconnect();
  return results.map(({ profile }) => profile);
}

/** What every measured process of ours serves besides its own methods. Profiles cover all of its JavaScript threads. */
export const instruments = {
  /** @returns {Usage} */
  usage() {
    const used = process.resourceUsage();
    return {
      cpuMicros: used.userCPUTime + used.systemCPUTime,
      switches: used.voluntaryContextSwitches + used.involuntaryContextSwitches,
      residentBytes: process.memoryUsage.rss(),
    };
  },
  async startProfile() {
    await connect();
    await postToAll('Profiler.enable');
    await postToAll('Profiler.setSamplingInterval', { interval: 250 });
    await postToAll('Profiler.start');
  },
  /** Sums up what was sampled since `startProfile`. @param {string} stem of a file for each thread, for Chrome's DevTools */
  async stopProfile(stem) {
    /** @type {import('node:inspector').Profiler.Profile[]} */
    const profiles = await finish('Profiler.stop');
    await Promise.all(profiles.map((profile, i) => writeFile(`${stem}-${i}.cpuprofile`, JSON.stringify(profile))));
    return summarise(profiles);
  },
  async startAllocations() {
    await connect();
    await postToAll('HeapProfiler.startSampling', {
      samplingInterval: 4_096,
      includeObjectsCollectedByMajorGC: true,
      includeObjectsCollectedByMinorGC: true,
    });
  },
  /** Allocations since `startAllocations`, by function, including collected ones. */
  async stopAllocations() {
    /** @type {import('node:inspector').HeapProfiler.SamplingHeapProfile[]} */
    const profiles = await finish('HeapProfiler.stopSampling');
    return summariseAllocations(profiles.map(({ head }) => head));
  },
};

/** @typedef {import('../../processes/worker.mjs').Worker<typeof instruments>} MeasuredWorker */

/** @param {string} name @param {MeasuredWorker} worker @returns {import('./measure.mjs').Member} */
export const memberOf = (name, worker) => ({
  name,
  worker,
  pid: worker.child.pid ?? 0,
  usage: () => worker.call('usage'),
});
