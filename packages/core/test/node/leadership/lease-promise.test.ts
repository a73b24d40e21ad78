import { expect, it } from 'vitest';
import { Replica } from '../../../src/consensus/replica.js';
import type { ReplicaOptions } from '../../../src/consensus/state/options.js';
import { EntryBlock, EntryType, memoryStorage } from '../../../src/index.js';
import { encodeConfiguration } from '../../../src/log/configuration.js';
import { RaftLog } from '../../../src/log/raft-log.js';
import { loadPromisedStickiness, PromisedStickiness } from '../../../src/node/leadership/lease-promise.js';
import { after } from '../support/clock.js';
import { contextWith } from '../support/context.js';

async function nodeThatPromised(promisedStickinessMs: number) {
  const storage = memoryStorage();
  await storage.open();
  const options = { leaderStickinessMs: promisedStickinessMs, promisedStickinessMs };
  const promiseStickiness = (ms: number): void => {
    options.promisedStickinessMs = ms;
  };
  const replica = { options, promiseStickiness } as unknown as Replica;
  const stickiness = new PromisedStickiness(contextWith({ replica, storage }));
  const change = (ms: number): void => {
    options.leaderStickinessMs = ms;
    stickiness.update();
  };
  return { storage, options, change };
}

it('when leaderStickinessMs is raised, a node promises the new value to leaders only after storing it on disk', async () => {
  const { storage, options, change } = await nodeThatPromised(100);
  change(500);
  expect(options.promisedStickinessMs).toBe(100);
  await after(1);
  expect(options.promisedStickinessMs).toBe(500);
  expect(await loadPromisedStickiness(storage)).toBe(500);
});

it.each([
  ['has always been alone campaigns at once', [['a']], false],
  ['was left alone by a change waits, because the leader of that change may hold a lease', [['a', 'b'], ['a']], true],
  ['has peers waits', [['a', 'b']], true],
])('after a restart, a voter that %s', (_, history, waits) => {
  const timing = {
    leaderStickinessMs: 500,
    promisedStickinessMs: 0,
    electionTimeoutMinMs: 600,
    electionTimeoutMaxMs: 700,
  };
  const options = { nodeId: 'a', ...timing, random: () => 0 } as unknown as ReplicaOptions;
  const log = new RaftLog();
  for (const [i, voters] of history.entries()) {
    const members = voters.map((id) => ({ id, address: id, port: 1, metadata: {} }));
    const data = encodeConfiguration({ members, voters, oldVoters: null, learners: [] });
    log.append(EntryBlock.encode(i + 1, 1, { clusterTime: 0, wallTime: 0 }, [{ type: EntryType.config, data }]));
  }
  const { stickyUntil, electionDeadline } = new Replica(options, log, { term: 2, vote: 'a' }, { now: 1_000, wall: 0 });
  expect([stickyUntil > 1_000, electionDeadline !== 1_000]).toEqual([waits, waits]);
});

it('a restarted node with no stored leader stickiness refuses votes for its configured leaderStickinessMs', () => {
  const options = { leaderStickinessMs: 500, promisedStickinessMs: 0, random: () => 0 } as unknown as ReplicaOptions;
  const restarted = new Replica(options, new RaftLog(), { term: 2, vote: null }, { now: 1_000, wall: 0 });
  expect(restarted.stickyUntil).toBe(1_500);
});

it('when leaderStickinessMs is lowered, the old value stays on disk until that old duration has passed', async () => {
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

it('lowering leaderStickinessMs and raising it again at once leaves the higher value stored', async () => {
  const { storage, change } = await nodeThatPromised(100);
  change(500);
  await after(1);
  change(200);
  change(500);
  await after(1_000);
  expect(await loadPromisedStickiness(storage)).toBe(500);
});
