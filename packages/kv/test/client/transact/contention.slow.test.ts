import { TimeoutError } from '@raft/core';
import { expect, it, vi } from 'vitest';
import { seededRandom } from '../../../../../tooling/vitest/random.ts';
import { after, clock, dropTimers } from '../../../../../tooling/vitest/virtual-clock.ts';
import { KvClient, KvStateMachine } from '../../../src/index.ts';

/** The real map behind a modelled network and disk. */
class Model {
  syncMs = 4;
  entries = 0;
  #index = 0;
  #downUntil = 0;
  readonly #map = new KvStateMachine();

  constructor() {
    this.#map.onVersionChange(this.#nextEntry());
  }

  async outage(fromMs, forMs) {
    await after(fromMs);
    this.#downUntil = clock.now() + forMs;
  }

  process() {
    const read = (query) => ({ index: this.#index, value: this.#map.query(query) });
    const apply = (command) => {
      this.entries++;
      return { value: this.#map.apply({ ...this.#nextEntry(), command }), index: this.#index, term: 1 };
    };
    return new KvClient({ read: this.#remote(read, false), apply: this.#remote(apply, true) }, { clock });
  }

  #remote(serve, isWrite) {
    return async (request, { timeoutMs = 10_000 } = {}) => {
      const ms = Math.max(0, this.#downUntil - clock.now()) + (isWrite ? this.syncMs : 1) * (0.75 + Math.random() / 2);
      await after(Math.min(ms, timeoutMs));
      if (ms > timeoutMs) throw new TimeoutError('no response', { indeterminate: isWrite });
      return serve(request);
    };
  }

  #nextEntry() {
    return { index: ++this.#index, term: 1, clusterTime: 0, wallTime: 0, version: this.#map.version };
  }
}

const add = (kv, timeoutMs = 30_000, runMs = 0) =>
  kv.update('k/hot', (n = 0) => after(runMs).then(() => n + 1), { timeoutMs });

async function overwrite(kv, forMs) {
  for (const until = clock.now() + forMs; clock.now() < until; await after(100)) await kv.set('k/hot', 0);
}

/** A row's `call` starts `calls` times, `everyMs` apart. Limits: log entries per commit, failures, and the longest call. */
// biome-ignore format: one row per situation.
const situations = [
  { name: 'a burst on one key', calls: 64, call: (kv) => add(kv), entriesEach: 1 },
  { name: 'a burst in three processes', calls: 90, processes: 3, call: (kv) => add(kv), entriesEach: 1.8 },
  { name: 'syncs that outlast a turn', calls: 12, syncMs: 1_500, call: (kv) => add(kv), entriesEach: 1 },
  { name: 'slow syncs in three processes', calls: 24, processes: 3, syncMs: 300, call: (kv) => add(kv), entriesEach: 4 },
  { name: 'four times the calls that a key can commit', calls: 400, everyMs: 12, call: (kv) => add(kv, 2_000, 50), failed: 300, entriesEach: 1 },
  { name: 'a rush of functions that vary in length', calls: 300, everyMs: 12, call: (kv) => add(kv, 1_000, 10 + 80 * Math.random()), failed: 260, entriesEach: 1 },
  { name: 'an outage before the first reads', calls: 100, everyMs: 250, outage: [0, 25_000], call: (kv) => add(kv), entriesEach: 1 },
  { name: 'an outage that outlasts the waiting calls', calls: 20, outage: [12, 8_000], call: (kv) => add(kv, 5_000, 5), failed: 20, unknown: 1 },
  { name: 'an outage that ends just before their timeout', calls: 20, outage: [12, 4_950], call: (kv) => add(kv, 5_000, 5), failed: 19 },
  { name: 'first reads that return just before the timeout', calls: 20, outage: [0, 4_950], call: (kv) => add(kv, 5_000, 20), failed: 19 },
  { name: 'an outage that leaves just enough time for all', calls: 200, outage: [0, 3_500], call: (kv) => add(kv, 5_000), entriesEach: 1 },
  { name: 'a rush of functions that take most of a turn', calls: 200, everyMs: 450, call: (kv) => add(kv, 30_000, 900), failed: 75, entriesEach: 1 },
  { name: 'a rush in three processes', calls: 300, processes: 3, syncMs: 30, call: (kv) => add(kv, 4_000), failed: 250 },
  { name: 'a function that is slower than its timeout', calls: 1, call: (kv) => add(kv, 1_000, 1_100), failed: 1, charged: 1 },
  { name: 'a function that always loses', calls: 1, call: (kv) => kv.update('k', () => kv.set('k', 0).then(() => 1), { timeoutMs: 2_000 }), failed: 1 },
  { name: 'an outage after each has lost', calls: 5, outage: [8_000, 30_000], call: (kv, i) => (i === 0 ? overwrite(kv, 7_900) : add(kv, 25_000, 400)), failed: 4, unknown: 2 },
  { name: 'overlapping ranges', calls: 40, call: (kv, i) => kv.transact(async (tx) => tx.set(`s/5${i}`, await tx.count({ start: `s/1${i}`, end: 's/9' }))), entriesEach: 2 },
  { name: 'neighbouring ranges', calls: 9, call: (kv, i) => kv.transact(async (tx) => tx.set(`n/${i}`, await tx.count({ start: `n/${i}`, end: `n/${i}z` }))), entriesEach: 1, slowestMs: 12 },
];

it.each(situations)(
  'concurrent transactions have no more timeouts, log entries or latency than expected with $name',
  async (row) => {
    const { calls, call, everyMs = 0, processes = 1, failed = 0, unknown = 0, charged = 0 } = row;
    vi.spyOn(Math, 'random').mockImplementation(seededRandom(1));
    dropTimers();
    const model = Object.assign(new Model(), { syncMs: row.syncMs ?? 4 });
    const clients = Array.from({ length: processes }, () => model.process());
    if (row.outage) void model.outage(...row.outage);
    const errors = [];
    const timed = async (_, i) => {
      await after(i * everyMs);
      const startedAt = clock.now();
      await call(clients[i % processes], i).catch((error) => errors.push(error));
      return clock.now() - startedAt;
    };
    const durations = await Promise.all(Array.from({ length: calls }, timed));
    expect(errors.filter(({ code }) => code !== 'RAFT_TIMEOUT')).toEqual([]);
    expect(errors.length).toBeLessThanOrEqual(failed);
    expect(errors.filter(({ indeterminate }) => indeterminate).length).toBeLessThanOrEqual(unknown);
    // `waitedMs` is what makes a timeout cost a job an attempt.
    expect(errors.filter(({ details }) => details.waitedMs !== undefined).length).toBe(charged);
    if (row.entriesEach) expect(model.entries / (calls - errors.length)).toBeLessThanOrEqual(row.entriesEach);
    if (row.slowestMs) expect(Math.max(...durations)).toBeLessThan(row.slowestMs);
  },
);

it('a loop that reads one key many times yields to the event loop', async () => {
  await new Model().process().transact(async (tx) => {
    await tx.get('key');
    const deferred = vi.fn();
    clock.defer(deferred);
    for (let i = 0; i < 100; i++) await tx.get('key');
    expect(deferred).toHaveBeenCalled();
  });
});
