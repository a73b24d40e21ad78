import { type ExactTime, epochMsOf } from '@raft/base/helpers';

const dayMs = 24 * 60 * 60 * 1000;
const clockDifferenceMs = 60 * 60 * 1000;

/** The validity period of a new certificate. */
export interface ValidityOptions {
  /** Days of validity; more than 0, at most 36,500. A certificate expires no later than its authority. */
  readonly days?: number;
  /** The start of the period. Default: an hour ago, to allow for clock skew. */
  readonly notBefore?: ExactTime;
}

export interface Validity {
  readonly notBefore: Date;
  readonly notAfter: Date;
}

export function* validityProblems({ days, notBefore }: ValidityOptions): Generator<string> {
  if (days !== undefined && !(days > 0 && days <= 36_500)) {
    yield `days: must be more than 0 and at most 36500, not ${String(days)}`;
  }
  if (notBefore !== undefined && Number.isNaN(epochMsOf(notBefore))) {
    yield 'notBefore: must be a valid Date, Temporal.Instant or Temporal.ZonedDateTime';
  }
}

/** The requested period, ending no later than `latest`. */
export function validityOf({ days, notBefore }: ValidityOptions, defaultDays: number, latest?: Date): Validity {
  const now = Date.now();
  const start = notBefore === undefined ? undefined : epochMsOf(notBefore);
  const end = (start ?? now) + (days ?? defaultDays) * dayMs;
  return {
    notBefore: new Date(start ?? now - clockDifferenceMs),
    notAfter: new Date(Math.min(end, latest?.getTime() ?? end)),
  };
}

/** Whole days from now on; negative when `date` is past. */
export const daysUntil = (date: Date): number => Math.floor((date.getTime() - Date.now()) / dayMs);
