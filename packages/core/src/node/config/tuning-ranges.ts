import type { RaftTuning } from '@raft/base';
import { tuningEntries } from '@raft/base/helpers';

/**
 * The sizes and counts that have a fraction, rounded up. Arithmetic makes such values, and a loop over a fraction of a
 * byte or an entry would never end.
 */
export function roundedAmounts(tuning: Partial<RaftTuning>): Partial<RaftTuning> {
  const rounded = tuningEntries.flatMap(([name, { type }]) => {
    const value = tuning[name];
    const isAmount = type === 'size' || (type === 'count' && name !== 'priority');
    return isAmount && typeof value === 'number' && value > 0 ? [[name, Math.ceil(value)]] : [];
  });
  return Object.fromEntries(rounded);
}

/** Returns one message for each option whose value has the wrong type or is out of range. */
export function rangeProblems(tuning: RaftTuning): string[] {
  return tuningEntries.flatMap(([name, { default: standard, min, max = Infinity }]) => {
    const value: unknown = tuning[name];
    if (typeof value !== typeof standard) return `${name} must be a ${typeof standard}`;
    if (typeof value !== 'number') return [];
    if (!Number.isFinite(value) || (value <= 0 && value !== min)) return `${name} cannot be ${value}`;
    return value > max ? `${name} ${value} must be between 0 and ${max}` : [];
  });
}
