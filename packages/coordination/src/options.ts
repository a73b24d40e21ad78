import { RaftError } from '@raft/core';

export function invalid(problem: string, cause?: unknown): RaftError {
  return new RaftError('RAFT_VALIDATION', problem, { cause, fatal: false });
}

/** A misspelt option would silently take its default. */
export function checkOptions(options: object, known: readonly string[]): void {
  if (typeof options !== 'object' || options === null)
    throw invalid(`options must be an object of ${known.join(', ')}`);
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined) throw invalid(`there is no option '${unknown}': use ${known.join(', ')}`);
}

export function checkInteger(name: string, value: number, min: number, max = Number.MAX_SAFE_INTEGER): void {
  if (Number.isSafeInteger(value) && value >= min && value <= max) return;
  const range = max === Number.MAX_SAFE_INTEGER ? `of at least ${min}` : `from ${min} to ${max}`;
  throw invalid(`${name} must be an integer ${range}, not ${JSON.stringify(value) ?? value}`);
}

export const defaultTtlMs = 10_000;

/** A shorter lease would be lost before its first renewal. Such a value is usually meant as seconds. */
export function checkTtl(ttlMs: number): void {
  checkInteger('ttlMs (milliseconds)', ttlMs, 100);
}
