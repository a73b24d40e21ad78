import { isDate } from 'node:util/types';

const dayMs = 24 * 60 * 60 * 1000;
const clockDifferenceMs = 60 * 60 * 1000;

/** The validity period of a new certificate. */
export interface ValidityOptions {
  /** Days of validity; more than 0, at most 36,500. A certificate expires no later than its authority. */
  readonly days?: number;
  /** The start of the period. Default: an hour ago, to allow for clock skew. */
  readonly notBefore?: Date;
}

export interface Validity {
  readonly notBefore: Date;
  readonly notAfter: Date;
}

export function* validityProblems({ days, notBefore }: ValidityOptions): Generator<string> {
  if (days !== undefined && !(days > 0 && days <= 36_500)) {
    yield `days: must be more than 0 and at most 36500, not ${String(days)}`;
  }
  if (notBefore !== undefined && !(isDate(notBefore) && Number.isFinite(notBefore.getTime()))) {
    yield 'notBefore: must be a valid Date';
  }
}

/** The requested period, ending no later than `latest`. */
export function validityOf({ days, notBefore }: ValidityOptions, defaultDays: number, latest?: Date): Validity {
  const now = Date.now();
  const end = (notBefore?.getTime() ?? now) + (days ?? defaultDays) * dayMs;
  return {
    notBefore: notBefore ?? new Date(now - clockDifferenceMs),
    notAfter: new Date(Math.min(end, latest?.getTime() ?? end)),
  };
}

/** Whole days from now on; negative when `date` is past. */
export const daysUntil = (date: Date): number => Math.floor((date.getTime() - Date.now()) / dayMs);
