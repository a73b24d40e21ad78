import { expect, test } from 'vitest';
import { after, clock, until } from '../vitest/virtual-clock.ts';

test('until resolves when its condition holds in virtual time', async () => {
  const start = clock.now();
  void after(60_000);
  await until(() => clock.now() > start);
  expect(clock.now() - start).toBe(60_000);
});

test('until fails at its virtual deadline, with the text of the condition', async () => {
  const hasLeader = false;
  await expect(until(() => hasLeader, { step: () => after(1_000) })).rejects.toThrow(/121000 virtual ms.*hasLeader/);
});

test('until also fails when virtual time does not advance, and says what was awaited', async () => {
  await expect(until(() => false, { what: 'a leader', withinRealMs: 5 })).rejects.toThrow(
    /after 0 virtual ms.*a leader/,
  );
});
