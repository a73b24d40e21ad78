import { expect, it } from 'vitest';
import { Replica } from '../../../src/consensus/replica.js';
import type { ReplicaOptions } from '../../../src/consensus/state/options.js';
import { memoryStorage } from '../../../src/index.js';
import { RaftLog } from '../../../src/log/raft-log.js';
import { loadPromisedStickiness, PromisedStickiness } from '../../../src/node/leadership/lease-promise.js';
import { after, clock } from '../support/clock.js';

async function nodeThatPromised(promisedStickinessMs: number) {
  const storage = memoryStorage();
  await storage.open();
  const options = { leaderStickinessMs: promisedStickinessMs, promisedStickinessMs };
  const promiseStickiness = (ms: number): void => {
    options.promisedStickinessMs = ms;
  };
  const replica = { options, promiseStickiness } as unknown as Replica;
  const onFailure = (error: unknown): never => {
    throw error;
  };
  const stickiness = new PromisedStickiness({ replica, storage, clock, onFailure });
  const change = (ms: number): void => {
    options.leaderStickinessMs = ms;
    stickiness.update();
  };
  return { storage, options, change };
}

it('a longer promise to the leader is given only once a restart would remember it', async () => {
  const { storage, options, change } = await nodeThatPromised(100);
  change(500);
  expect(options.promisedStickinessMs).toBe(100);
  await after(1);
  expect(options.promisedStickinessMs).toBe(500);
  expect(await loadPromisedStickiness(storage)).toBe(500);
});

it('a promise that cannot be read any more is kept for as long as one that would be given now', () => {
  const options = { leaderStickinessMs: 500, promisedStickinessMs: 0, random: () => 0 } as unknown as ReplicaOptions;
  const restarted = new Replica(options, new RaftLog(), { term: 2, vote: null }, { now: 1_000, wall: 0 });
  expect(restarted.stickyUntil).toBe(1_500);
});

it('a longer promise to the leader is remembered until it has passed', async () => {
  const { storage, options, change } = await nodeThatPromised(100);
  change(500);
  await after(1);
  change(200);
  await after(490);
  expect(await loadPromisedStickiness(storage)).toBe(500);
  await after(20);
  expect(await loadPromisedStickiness(storage)).toBe(200);
  expect(options.promisedStickinessMs).toBe(200);
});

it('a shorter promise that was taken back is never remembered', async () => {
  const { storage, change } = await nodeThatPromised(100);
  change(500);
  await after(1);
  change(200);
  change(500);
  await after(1_000);
  expect(await loadPromisedStickiness(storage)).toBe(500);
});
