import { expect, it } from 'vitest';
import { Outcomes } from '../../../src/node/divergence/outcomes.js';

function hashOf(result: unknown): number {
  const outcomes = new Outcomes();
  outcomes.begin(1);
  outcomes.result(1, result);
  return outcomes.checksum(1, 1);
}

it.each([
  [{}],
  [{ ok: true, version: 7, existed: false }],
  [{ b: { 2: 'x', 1: [null, 0.5] }, a: undefined }],
  [Object.fromEntries(Array.from({ length: 100 }, (_, i) => [`key${i}`, i]))],
])('a command result that is a plain object has the same hash as the array of its values: %#', (result) => {
  expect(hashOf(result)).toBe(hashOf(Object.values(result)));
  expect(hashOf(result)).not.toBe(hashOf([0, ...Object.values(result)]));
});

it("the command results true and false have the same hashes as the strings 'true' and 'false', as in earlier releases", () => {
  expect([true, false].map(hashOf)).toEqual(['true', 'false'].map(hashOf));
});
