import { describe, expect, it } from 'vitest';
import { memoryStorage } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';

const abc = ['a', 'b', 'c'];
const large = { add: 1, padding: 'x'.repeat(10_000) };
const timing = { heartbeatIntervalMs: 150, electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 2_000 };

/** Writes 200 kB a second: 20 of the large commands. */
function slowStorage() {
  const storage = memoryStorage();
  const batch = storage.batch.bind(storage);
  storage.batch = async (ops, options) => {
    await after(ops.reduce((bytes, { value }) => bytes + (value?.length ?? 0), 0) / 200);
    return batch(ops, options);
  };
  return storage;
}

async function start(via: 'leader' | 'follower') {
  const cluster = new TestCluster(abc, { ...timing, maxInflightBytes: 200_000 });
  for (const id of abc) cluster.storages.set(id, slowStorage());
  await Promise.all(abc.map((id) => cluster.start(id)));
  const node = await cluster[via]();
  const session = node.session();
  await session.apply({ add: 0 });
  const timed = async (call) => {
    const startedAt = clock.now();
    const outcome = await call.then(
      () => ({ code: 'ok' }),
      ({ code, indeterminate }) => ({ code, indeterminate }),
    );
    return { ...outcome, ms: clock.now() - startedAt };
  };
  return { node, session, timed, [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose]() };
}

describe.each(['leader', 'follower'] as const)('a burst of commands on the %s', (via) => {
  it('is applied completely and exactly once if its deadline allows', async () => {
    await using test = await start(via);
    const { term, commitIndex } = test.node.clusterInfo();
    const results = await Promise.all(Array.from({ length: 200 }, () => test.session.apply(large)));
    expect(results.at(-1)).toEqual({ value: 200, index: commitIndex + 200, term });
  });

  it('has its excess rejected long before the deadline, and nothing times out', async () => {
    await using test = await start(via);
    const outcomes = await Promise.all(Array.from({ length: 1_500 }, () => test.timed(test.session.apply(large))));
    const rejected = outcomes.filter(({ code }) => code !== 'ok');
    expect(new Set(rejected.map(({ code, indeterminate }) => `${code} ${indeterminate}`))).toEqual(
      new Set(['RAFT_OVERLOADED false']),
    );
    expect(rejected.filter(({ ms }) => ms < 3_000).length).toBeGreaterThan(0.9 * rejected.length);
    expect(outcomes.length - rejected.length).toBeGreaterThan(200);
  });

  it('makes later commands fail at once, except urgent ones, which overtake it', async () => {
    await using test = await start(via);
    const burst = Promise.all(Array.from({ length: 300 }, () => test.session.apply(large)));
    await after(3_000);
    expect(await test.timed(test.node.apply({ add: 1 }))).toMatchObject({ code: 'RAFT_OVERLOADED', ms: 0 });
    expect(await test.timed(test.node.apply(large, { urgent: true }))).toMatchObject({ code: 'RAFT_OVERLOADED' });
    const urgent = await test.timed(test.node.session().apply({ add: 1 }, { urgent: true }));
    expect(urgent.code).toBe('ok');
    expect(urgent.ms).toBeLessThan(2_000);
    await burst;
    expect((await test.timed(test.node.apply(large))).code).toBe('ok');
  });
});
