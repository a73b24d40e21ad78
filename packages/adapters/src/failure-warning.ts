import type { Kv } from './folder.js';

const intervalMs = 60_000;

export type WarnedWrite = <T>(write: () => Promise<T>) => Promise<T>;

/**
 * Returns a function that runs a write, and reports its failure as a process warning, at most once in a minute.
 * The failure then counts as handled, but a caller that awaits the write still gets the error.
 */
export function failureWarning(kv: Kv, what: string): WarnedWrite {
  let warnedAt = Number.NEGATIVE_INFINITY;
  const warn = (error: unknown): void => {
    const now = kv.clock.now();
    if (now - warnedAt < intervalMs) return;
    warnedAt = now;
    process.emitWarning(`${what}: ${error}`, 'RaftStoreWarning');
  };
  return (write) => {
    const written = write();
    written.catch(warn);
    return written;
  };
}
