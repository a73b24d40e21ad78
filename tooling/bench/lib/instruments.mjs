import { writeFile } from 'node:fs/promises';
import { Session } from 'node:inspector/promises';
import { summarise, summariseAllocations } from './profile.mjs';

/**
 * What a process has used: CPU microseconds since its start, and bytes of memory now.
 * @typedef {{ cpuMicros: number, residentBytes: number }} Usage
 */

/**
 * A subject is idle while the others are measured. V8 would then shrink its heap, and discard optimized code that takes
 * thousands of operations to get back.
 */
export const execArgv = ['--no-memory-reducer'];

const session = new Session();

/** What every measured process of ours serves besides its own methods. */
export const instruments = {
  /** @returns {Usage} */
  usage() {
    const { user, system } = process.cpuUsage();
    return { cpuMicros: user + system, residentBytes: process.memoryUsage.rss() };
  },
  async startProfile() {
    session.connect();
    await session.post('Profiler.enable');
    await session.post('Profiler.setSamplingInterval', { interval: 250 });
    await session.post('Profiler.start');
  },
  /** Sums up what was sampled since `startProfile`. @param {string} file gets the samples, for Chrome's DevTools */
  async stopProfile(file) {
    const { profile } = await session.post('Profiler.stop');
    session.disconnect();
    await writeFile(file, JSON.stringify(profile));
    return summarise(profile);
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

/** @typedef {import('../../processes/worker.mjs').Worker<typeof instruments>} MeasuredWorker */

/** @param {string} name @param {MeasuredWorker} worker @returns {import('./measure.mjs').Member} */
export const memberOf = (name, worker) => ({ name, worker, usage: () => worker.call('usage') });
