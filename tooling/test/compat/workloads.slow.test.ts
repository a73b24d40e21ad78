import { createReadStream, existsSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { counter, lock, queue } from '@raft/coordination';
import { EntryType, memoryStorage, RaftNode, systemClock } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { readEtcd } from '@raft/kv/etcd';
import { describe, expect, test } from 'vitest';
import { portableOf } from '../../../packages/kv/src/store/value.ts';
import { releasesFolder, releasesWith, unreleased } from '../../compat/releases.mjs';
import { bookOnce, defineBank } from '../../compat/workloads/bank.mjs';
import { ownerOf, recordCalls, tagged } from '../../compat/workloads/recording.mjs';
import { goldenWorkloads, load, workloadsOf } from './golden-workload.js';

/** The recorded answers hold only until a stored delay or lease ends, which can be within milliseconds. */
const stoppedTime = { ...systemClock, now: () => 0, wallNow: () => 0 };

async function expectAnswers(node, { answers }) {
  for (const { query, answer } of answers) {
    if (query.request?.op === 'events') expect(await etcdEvents(node, query.request)).toMatchObject(answer.events);
    else expect({ query, answer: tagged((await node.read(query)).value) }).toMatchObject({ query, answer });
  }
}

/** The releases up to 0.13.0 have recorded etcd's events with a query, which today only a watch returns. */
async function etcdEvents(node, { key, end, from }) {
  const cursor = (await readEtcd(node, { op: 'watches' })).value.watches.open({ key, end }, from, true, () => {});
  const { events = [] } = cursor.take();
  cursor.close();
  const portable = (pair) => pair && { ...pair, text: portableOf(pair.text) };
  return tagged(events.map((event) => ({ ...event, pair: portable(event.pair), previous: portable(event.previous) })));
}

const released = releasesWith('workloads.tar.gz');
const pinned = existsSync(join(releasesFolder, unreleased)) ? [...released, unreleased] : released;

describe.each(pinned)('each workload of %s', (release) => {
  const { copy, expectedOf, start } = goldenWorkloads(release);
  const names = workloadsOf(release);

  test.each(names)('%s replays from its snapshot with the same results, digests and answers', async (name) => {
    let calls = [];
    const { node, expected } = await start(name, copy(name), stoppedTime, (machine) => {
      calls = recordCalls(machine);
    });
    const replayed = calls.filter(({ entry }) => entry.index <= expected.lastIndex);
    expect(replayed).toMatchObject(expected.calls.filter(({ entry }) => entry.index > expected.snapshotIndex));
    await expectAnswers(node, expected);
  });

  test.each(names)("%s has the same answers after today's snapshot and a restart", async (name) => {
    const golden = copy(name);
    const first = await start(name, golden, stoppedTime);
    await first.node.snapshot();
    await first.node.stop();
    const { node } = await start(name, golden, stoppedTime);
    await expectAnswers(node, golden.expected);
  });

  test.each(
    names.filter((name) =>
      ['map', 'jobs', 'schedules', 'suspects', 'stops', 'freeStops', 'keptIds', 'heldGroups'].includes(name),
    ),
  )('%s replays from the first entry with the same results and digests', (name) => {
    const expected = expectedOf(name);
    const machine = new KvStateMachine();
    const calls = recordCalls(machine);
    for (const { method, entry, outcome } of expected.calls) {
      const call = () => ownerOf(machine, method)[method](structuredClone(entry) as never);
      if ('rejected' in (outcome as object)) expect(call).toThrow();
      else call();
    }
    expect(calls).toMatchObject(expected.calls);
  });
});

describe.each(released)('the workloads of release %s', (release) => {
  const { copy, start } = goldenWorkloads(release);

  async function startRestored(name: string) {
    const golden = copy(name);
    const storage = memoryStorage();
    const options = { nodeId: 'n1', clusterId: 'golden', address: 'memory', port: 1 };
    await RaftNode.restore(createReadStream(join(golden.folder, 'backup')), storage, options);
    return start(name, { ...golden, storage: async () => storage });
  }

  test.each([
    { name: 'map', snapshotVersion: 3, types: [EntryType.normal, EntryType.session, EntryType.control] },
    { name: 'bank', snapshotVersion: 3, types: [EntryType.normal, EntryType.session] },
    { name: 'sessions', snapshotVersion: 2, types: [EntryType.session] },
  ])('$name has a snapshot of version $snapshotVersion, and entries behind it', async (wanted) => {
    const { storage, expected } = copy(wanted.name);
    const { snapshotIndex: index, lastIndex } = expected;
    expect(expected.snapshotVersion).toBe(wanted.snapshotVersion);
    expect(await RaftNode.inspect(await storage())).toMatchObject({ lastIndex, snapshot: { index }, damaged: [] });
    const types = new Set<number>();
    for await (const { type, data } of RaftNode.readStoredLog(await storage(), { from: index + 1 })) {
      types.add(type);
      if (type === EntryType.session) expect(data[0]).toBe(2);
    }
    expect(types).toEqual(new Set(wanted.types));
  });

  test('the stopped time also gives the recorded answers on a slow disk', async () => {
    const golden = copy('map');
    const storage = await golden.storage();
    for (const method of ['set', 'batch']) {
      const write = storage[method].bind(storage);
      storage[method] = async (...args) => {
        for (let turn = 0; turn < 10; turn++) await setImmediate();
        return write(...args);
      };
    }
    const { node } = await start('map', { ...golden, storage: async () => storage }, stoppedTime);
    await expectAnswers(node, golden.expected);
  });

  test('a repeated session command gets its first response', async () => {
    const { node, expected } = await start('sessions');
    for (const { session, command, result } of Object.values(expected.rounds)) {
      expect((await node.apply(command, { session })).value).toEqual(result);
    }
  });

  test('the bank repeats cached results, takes commands, and rolls one back', async () => {
    const { node, expected } = await start('bank');
    const bank = (await defineBank(load)).client(node);
    for (const [id, { session, result }] of Object.entries(expected.rounds)) {
      expect(tagged((await node.apply(bookOnce(id), { session })).value)).toEqual(result);
      await expect(bank.apply('book', { id, cents: -(2n ** 65n) })).rejects.toThrow('overdrawn');
      expect((await bank.apply('book', { id, cents: 1n })).value.balance).toBe(2n ** 64n + 6n);
    }
  });

  test('the sync mark reveals that the end of the log is lost', async () => {
    const { folder, storage } = copy('map');
    truncateSync(join(folder, 'raft.db-wal'), 50_000);
    await expect((await storage()).open()).rejects.toMatchObject({ details: { lostWrites: true } });
  });

  test("the bank's backup restores", async () => {
    const { node, expected } = await startRestored('bank');
    const { value } = await (await defineBank(load)).client(node).read('state');
    expect(tagged(value.accounts.get('snapshot'))).toEqual(expected.rounds.snapshot.result);
  });

  test("the map's backup restores with its values and jobs, and a lock gets a greater token", async () => {
    const { node, expected } = await startRestored('map');
    const kv = new KvClient(node);
    expect((await kv.get('snapshot/bytes'))?.value).toEqual(Buffer.of(0, 255, 10));
    expect((await kv.get('snapshot/etcd/json'))?.value).toEqual({ spaced: 1 });
    expect(await kv.get('log/bytes')).toBeNull();
    expect(await counter(kv, 'snapshot/100%').add()).toBe(42);
    expect(await queue(kv, 'snapshot').size()).toBe(4);
    await using held = await lock(kv, 'log');
    expect(held.token).toBeGreaterThan(expected.rounds.snapshot.lock.token);
  });
});
