import { expect, test } from 'vitest';
import { compareThirds } from '../verify/age/growth.mjs';

const isLevel = (name: string, valueAt: (round: number) => number) =>
  compareThirds(Array.from({ length: 63 }, (_, round) => ({ [name]: valueAt(round) })))[0].isLevel;

test('the check of age accepts a figure that fills up at first, or is freed in steps', () => {
  expect(isLevel('diskBytes', (round) => Math.min(round, 25))).toBe(true);
  expect(isLevel('diskBytes', (round) => round % 20)).toBe(true);
});

test.each([
  ['diskBytes', 1],
  ['snapshotBytes', 1],
  ['mapBytes', 170],
  ['heapBytes', 100_000],
  ['bufferBytes', 1_000_000],
  ['descriptors', 1],
  ['timers', 1],
  ['series', 1],
])('it rejects %s that rise by %i in each round', (name, step) => {
  expect(isLevel(name, (round) => (20 + round) * step)).toBe(false);
});
