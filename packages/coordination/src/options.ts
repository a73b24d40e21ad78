import { RaftError } from '@raft/core';

export function invalid(problem: string, cause?: unknown): RaftError {
  return new RaftError('RAFT_VALIDATION', problem, { cause, fatal: false });
}

export function checkKv(kv: { readonly txn: unknown }): void {
  if (typeof kv?.txn !== 'function') throw invalid('the first argument must be a KvClient: pass new KvClient(node)');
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
