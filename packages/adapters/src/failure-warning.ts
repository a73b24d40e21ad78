import type { Kv } from './folder.js';

const intervalMs = 60_000;

/** Returns a function that reports an error as a process warning, at most once in a minute. */
export function failureWarning(kv: Kv, what: string): (error: unknown) => void {
  let warnedAt = Number.NEGATIVE_INFINITY;
  return (error) => {
    const now = kv.clock.now();
    if (now - warnedAt < intervalMs) return;
    warnedAt = now;
    process.emitWarning(`${what}: ${error}`, 'RaftStoreWarning');
  };
}
