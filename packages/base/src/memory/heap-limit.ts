import { getHeapStatistics } from 'node:v8';
import { getEnvironmentData, resourceLimits, setEnvironmentData } from 'node:worker_threads';
import { assumedMemoryBytes, memoryLimitBytes } from './memory-limit.js';

const MiB = 1024 * 1024;

/**
 * The resident memory of a process is up to twice its heap, plus this amount. See the sizing rule in
 * docs/reference/limits.md.
 */
const residentBaseBytes = 256 * MiB;

// V8's flags hold for all threads, but a worker with an `execArgv` of its own cannot see them. So each thread passes them on.
const flagsKey = '@raft/core.flags';
const processFlags = String(getEnvironmentData(flagsKey) ?? [process.env.NODE_OPTIONS, ...process.execArgv].join(' '));
setEnvironmentData(flagsKey, processFlags);

/**
 * The heap that this thread can fill with long-lived objects: V8's old space, or less if the machine or the container has no room
 * for that. Every default limit on memory is a share of it.
 */
export function heapBytes(): number {
  const affordable = heapBytesWithin(memoryLimitBytes());
  return Math.floor(Math.max(16 * MiB, Math.min(oldSpaceBytes(assumedMemoryBytes()), affordable)));
}

/** The largest heap for which this much memory has room. */
export function heapBytesWithin(memory: number): number {
  // A container that is too small for the sizing rule still gets an eighth of its memory as heap.
  return Math.max((memory - residentBaseBytes) / 2, memory / 8);
}

/**
 * Estimates the size limit of V8's old space. V8 reports only the whole heap limit, so this subtracts the young
 * generation: three semi-spaces, each a power of two in size.
 */
function oldSpaceBytes(memory: number): number {
  const total = getHeapStatistics().heap_size_limit;
  const given = flagBytes('max-old-space-size');
  // Ignore `--max-old-space-size` if the percentage flag overrides it, or if it exceeds the actual heap limit. The
  // latter means that it was added to NODE_OPTIONS after the process started.
  if (given !== undefined && given < total && flagBytes('max-old-space-size-percentage') === undefined) return given;
  return total - 3 * 2 ** Math.ceil(Math.log2(flagBytes('max-semi-space-size') ?? defaultSemiSpaceBytes(memory)));
}

function defaultSemiSpaceBytes(memory: number): number {
  const heap = flagBytes('max-heap-size');
  const { maxYoungGenerationSizeMb } = resourceLimits;
  if (heap === undefined && maxYoungGenerationSizeMb !== undefined) return (maxYoungGenerationSizeMb * MiB) / 3;
  // V8 derives the semi-space size from the heap, which by default is half the memory.
  return Math.min(64 * MiB, (heap ?? memory / 2) / 32);
}

/**
 * The value of a V8 size flag, converted from MiB to bytes. If the flag is repeated, the last value counts. Undefined
 * if it is absent or 0, which means V8's default.
 */
function flagBytes(name: string): number | undefined {
  const matches = processFlags.replaceAll('_', '-').matchAll(new RegExp(`-${name}[= ]"?([\\d.]+)`, 'g'));
  return Number([...matches].at(-1)?.[1]) * MiB || undefined;
}
