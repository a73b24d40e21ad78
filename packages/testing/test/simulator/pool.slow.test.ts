import { expect, test } from 'vitest';
import { runPool } from '../../dist/simulator/pool.js';

const endless = { ...process.env, RAFT_SIM_CORE: 'data:text/javascript,for(;;);' };
const order = (seed: number) => ({ seed, plan: {}, countAssertions: true });

test('an endless run is stopped and reported', async () => {
  const seeds = [7];
  const run = runPool({
    workers: 1,
    env: endless,
    longestRunMs: 300,
    next: () => seeds.splice(0, 1).map(order)[0],
    onReport: () => undefined,
  });
  await expect(run).rejects.toThrow('seed 7 does not end');
});

test('endless runs are passed to onEndless, and the other runs continue', async () => {
  const seeds = [7, 8];
  const found: number[] = [];
  await runPool({
    workers: 1,
    env: endless,
    longestRunMs: 300,
    next: () => seeds.splice(0, 1).map(order)[0],
    onReport: () => undefined,
    onEndless: ({ seed }) => found.push(seed),
  });
  expect(found).toEqual([7, 8]);
});
