import type { RaftTuning } from '@raft/base';
import { OptionRules } from '@raft/base/helpers';
import { tuningEntries } from '@raft/base/internal';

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

const types = tuningEntries.map(([name, { default: standard, min, max }]) => {
  // Most amounts may be as small as they like, but not 0.
  const aboveZero = (value: unknown) => (Number.isFinite(value) && Number(value) > 0 ? undefined : 'a number above 0');
  const range = min === undefined ? aboveZero : { min, ...(max !== undefined && { max }), allowsFraction: true };
  return [name, typeof standard === 'number' ? range : typeof standard];
});

/** The types and ranges of the tuning options. */
export const tuningRules = new OptionRules({ call: 'invalid node options', types: Object.fromEntries(types) });
