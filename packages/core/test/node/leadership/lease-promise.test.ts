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

it('a longer stickiness is promised only once it is durable', async () => {
  const { storage, options, change } = await nodeThatPromised(100);
  change(500);
  expect(options.promisedStickinessMs).toBe(100);
  await after(1);
  expect(options.promisedStickinessMs).toBe(500);
  expect(await loadPromisedStickiness(storage)).toBe(500);
});

it('an unreadable stored stickiness is replaced by the current one', () => {
  const options = { leaderStickinessMs: 500, promisedStickinessMs: 0, random: () => 0 } as unknown as ReplicaOptions;
  const restarted = new Replica(options, new RaftLog(), { term: 2, vote: null }, { now: 1_000, wall: 0 });
  expect(restarted.stickyUntil).toBe(1_500);
});

it('a longer stickiness stays stored until it has expired', async () => {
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

it('a shorter stickiness that was reverted is never stored', async () => {
  const { storage, change } = await nodeThatPromised(100);
  change(500);
  await after(1);
  change(200);
  change(500);
  await after(1_000);
  expect(await loadPromisedStickiness(storage)).toBe(500);
});
