import { RaftError } from '@raft/core';

/** Throws `RAFT_INVALID_CONFIG`, naming every value that is below its minimum or not finite. */
export function requireNumbers(
  what: string,
  values: readonly (readonly [name: string, value: number, min: number])[],
): void {
  const problems = values
    .filter(([, value, min]) => !(Number.isFinite(value) && value >= min))
    .map(([name, value, min]) => `${name} = ${value}: it must be a finite number, at least ${min}`);
  if (problems.length === 0) return;
  throw new RaftError('RAFT_INVALID_CONFIG', `${what} cannot use ${problems.join('; ')}`, { details: { problems } });
}
