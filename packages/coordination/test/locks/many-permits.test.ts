import { expect, it } from 'vitest';
import { directOnly } from '../../../../tooling/vitest/forms.ts';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { rounds } from '../../../../tooling/vitest/rounds.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';
import { semaphore } from '../../src/index.ts';
import { bytesOfHandover, problemsOfSeed } from './many-permits.ts';

it('a waiter for one of many permits notices that its key was removed, and joins again', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const enter = () => semaphore(kv, 'pool', { permits: 17 });
  const held = await Promise.all(Array.from({ length: 17 }, enter));
  const waiting = enter();
  await after(50);
  const last = async () => (await kv.range({ prefix: '_coordination/semaphore/pool/' })).entries.at(-1).key;
  const removed = await last();
  await kv.delete(removed);
  await after(1_000);
  expect((await last()) > removed).toBe(true);
  await held[0].release();
  expect((await waiting).isHeld()).toBe(true);
});

it('with three times the permits, a handover reads about three times as much', { tags: ['variant'] }, async () => {
  expect(await bytesOfHandover(60, 60)).toBeLessThan(4 * (await bytesOfHandover(20, 20)));
});

/** These tests count in virtual time, but take a minute of real time on a slow and busy machine. */
const patient = { tags: ['variant'], timeout: 300_000 };
const longTest = directOnly('the shorter tests cover the carriers');

longTest.each([
  [1_000, 200],
  [2_500, 400],
])('with 1,000 permits and %i waiters, a handover reads at most %i kB', patient, async (waiters, kB) => {
  expect(await bytesOfHandover(1_000, waiters)).toBeLessThan(kB * 1_000);
});

const first = Number(process.env.RAFT_PERMIT_SEEDS_FROM ?? 1);
const seeds = Array.from({ length: rounds(18) }, (_, i) => first + i);

longTest.each(seeds)('many permits are neither exceeded nor left unused: seed %i', patient, async (seed) => {
  expect(await problemsOfSeed(seed, 120)).toEqual([]);
});
