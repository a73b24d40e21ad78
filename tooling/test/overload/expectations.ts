import { expect } from 'vitest';
import { counted, slowestMs, steady } from './world.ts';

/** A read and an urgent command, twice a second. */
export async function expectBystandersServed(target, seconds, withinMs = 1_100) {
  const both = () => Promise.all([target.read(null), target.apply({}, { urgent: true })]);
  const outcomes = await steady(seconds, 2, both);
  expect(counted(outcomes)).toEqual({ ok: 2 * seconds });
  expect(slowestMs(outcomes)).toBeLessThan(withinMs);
}

/** What succeeded was applied once, what was rejected never, and the commands of each sender in order. */
export function expectTruthful(outcomes, applied, senders) {
  const known = applied.filter((n) => outcomes[n].code !== 'unknown');
  expect(known.toSorted((a, b) => a - b)).toEqual(outcomes.flatMap(({ code }, n) => (code === 'ok' ? [n] : [])));
  const ofFirst = applied.filter((n) => n % senders === 0);
  expect(ofFirst).toEqual([...new Set(ofFirst)].sort((a, b) => a - b));
}
