import { maxSamples, type Recording, sampleEveryMs } from './recorder.js';
import type { Sample } from './types.js';

function highest(values: readonly (number | null)[]): number | null {
  const known = values.filter((value) => value !== null);
  return known.length === 0 ? null : Math.max(...known);
}

/** The cluster's samples from those of its members. */
export function mergedSamples(recordings: readonly Recording[], now: number): readonly Sample[] {
  const byTime = new Map<number, Sample[]>();
  for (const { samples } of recordings) {
    const own = new Map(samples.map((one) => [Math.round(one.at / sampleEveryMs) * sampleEveryMs, one]));
    for (const [at, sample] of own) byTime.set(at, [...(byTime.get(at) ?? []), sample]);
  }
  return [...byTime]
    .filter(([at]) => now - at <= maxSamples * sampleEveryMs)
    .sort(([a], [b]) => a - b)
    .map(([at, samples]) => ({
      at,
      // Every member applies every write, and one that catches up applies more. Only a leader knows the lag.
      writes: samples.find(({ lag }) => lag !== null)?.writes ?? Math.min(...samples.map(({ writes }) => writes)),
      reads: samples.reduce((sum, { reads }) => sum + reads, 0),
      p50Ms: highest(samples.map(({ p50Ms }) => p50Ms)),
      p99Ms: highest(samples.map(({ p99Ms }) => p99Ms)),
      lag: highest(samples.map(({ lag }) => lag)),
    }));
}
