import { expect, test } from 'vitest';
import { readArguments } from '../../src/simulator/cli-arguments.js';
import { planFor } from '../../src/simulator/draw-plan.js';

test.each([
  ['--seeds 1k', '--seeds must be an integer of at least 1, not "1k"'],
  ['--seeds 0', '--seeds must be an integer of at least 1'],
  ['--workers 0', '--workers must be an integer of at least 1'],
  ['--from 1.5', '--from must be an integer'],
  ['--seed x', '--seed must be an integer'],
  ['--minutes 30m', '--minutes must be a number above 0, not "30m"'],
  ['--only delays,crash', /there is no fault "crash"; choose from: .*crashes/],
  ['--without link', 'there is no fault "link"'],
  ['--with move', 'there is no fault "move"'],
  ['--application missing.mjs', 'there is no file missing.mjs'],
  ['--seads 5', "Unknown option '--seads'"],
])('rejects %s', (line, message) => {
  expect(() => readArguments(line.split(' '))).toThrow(message);
});

test('accepts a number with an exponent', () => {
  expect(readArguments(['--seeds', '1e3']).seeds).toBe('1e3');
});

test('accepts the faults of any plan, as a replay command names them', () => {
  for (let seed = 1; seed <= 100; seed++) {
    const only = planFor(seed).faults.join(',') || 'none';
    expect(readArguments(['--seed', String(seed), '--only', only, '--safety', '0']).only).toBe(only);
  }
});
