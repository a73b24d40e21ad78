import {
  type Fields,
  integerProblem,
  keyProblem,
  type Problem,
  sequenceDigits,
  ttlProblem,
  unknownFieldProblem,
} from '../../checks/fields.js';

/**
 * Counts a call against a sliding window, for `rateLimit` of `@raft/coordination`. It needs application version 3.
 * @internal
 */
export interface KvRateCall {
  /** The prefix of this window's keys. */
  readonly prefix: string;
  /**
   * The prefix under which old data have their calls. Each key with a digit right after it counts as one call too.
   */
  readonly shared: string;
  readonly limit: number;
  readonly windowMs: number;
  /** A cost of 0 counts nothing, and only reports whether a call with a cost of 1 would be allowed. */
  readonly cost: number;
}

export type RateCommand = { readonly type: 'rate' } & KvRateCall;

/** @internal */
export interface KvRateResult {
  readonly allowed: boolean;
  readonly remaining: number;
  readonly retryAfterMs: number;
}

export function rateProblem(command: Fields): Problem {
  const { prefix, shared, limit, windowMs, cost } = command;
  if (typeof prefix !== 'string' || typeof shared !== 'string') return 'prefix and shared must be strings';
  return (
    unknownFieldProblem('rate', command, ['type', 'prefix', 'shared', 'limit', 'windowMs', 'cost']) ??
    keyProblem(prefix + '0'.repeat(sequenceDigits)) ??
    integerProblem('limit', limit, 1) ??
    ttlProblem(windowMs) ??
    integerProblem('cost', cost, 0, limit as number)
  );
}
