import { SequenceWindow } from '@raft/base/internal';
import { expect, it } from 'vitest';

it('a session client acknowledges only the sequence numbers below that of its oldest pending command', () => {
  const window = new SequenceWindow(1);
  const a = window.take();
  const b = window.take();
  const c = window.take();
  expect([a, b, c]).toEqual([1, 2, 3]);
  expect(window.acknowledged).toBe(0);
  window.ended(b, true);
  expect(window.acknowledged).toBe(0);
  window.ended(a, true);
  expect(window.acknowledged).toBe(2);
  window.ended(c, true);
  expect(window.acknowledged).toBe(3);
});

it('a session client keeps a command with an unknown outcome retryable for the next 1,000 commands', () => {
  const window = new SequenceWindow(10);
  window.ended(window.take(), false);
  for (let i = 0; i < 1_000; i++) window.ended(window.take(), true);
  expect(window.acknowledged).toBe(9);
  const slow = window.take();
  expect(window.acknowledged).toBe(slow - 1);
  for (let i = 0; i < 2_000; i++) window.ended(window.take(), true);
  expect(window.acknowledged).toBe(slow - 1);
});

it('keeps 5,000 commands retryable if they all end with an indeterminate error together', () => {
  const window = new SequenceWindow(1);
  for (const sequence of Array.from({ length: 5_000 }, () => window.take())) window.ended(sequence, false);
  window.ended(window.take(), true);
  expect(window.acknowledged).toBe(0);
});
