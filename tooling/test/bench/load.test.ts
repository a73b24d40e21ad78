import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { runLoad } from '../../bench/lib/load.mjs';

test('a client begins its next operation only when the last one has been answered', async () => {
  const underWay = new Set<number>();
  let most = 0;
  const window = await runLoad({ clients: 3, durationMs: 20 }, async (client) => {
    expect(underWay.has(client)).toBe(false);
    underWay.add(client);
    most = Math.max(most, underWay.size);
    await turn();
    underWay.delete(client);
  });
  expect(window).toMatchObject({ failures: 0, failure: undefined });
  expect(window.operations).toBeGreaterThan(3);
  expect(most).toBe(3);
  expect(window.latencyMicros.p50).toBeGreaterThan(0);
  expect(window.latencyMicros.p999).toBeGreaterThanOrEqual(window.latencyMicros.p50);
});

test('operations that fail are counted apart, with the first reason', async () => {
  let calls = 0;
  const window = await runLoad({ clients: 1, durationMs: 20 }, async () => {
    await turn();
    calls += 1;
    if (calls % 2 === 0) throw new Error(`call ${calls}`);
  });
  expect(window.failure).toBe('Error: call 2');
  expect(window.operations + window.failures).toBe(calls);
  expect(window.failures).toBe(calls >> 1);
});
