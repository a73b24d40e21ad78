import { describe, expect, it, vi } from 'vitest';
import { recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { block } from '../../../../../tooling/vitest/virtual-clock.ts';
import { removeReplayRecords } from '../../../src/disk/replay-records.js';
import { after, clock } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

class WithFee extends Counter {
  apply(entry) {
    return super.apply({ ...entry, command: { add: entry.command.add - 1 } });
  }
}

/** A node whose class has no digest, at a total of 1,000. */
async function running(methods) {
  const lines = [];
  const cluster = new TestCluster(['a'], { logger: recordingLogger(lines) });
  const node = await cluster.start('a', { stateMachine: Object.assign(new Counter(), methods) });
  for (let i = 0; i < 10; i++) await node.apply({ type: 'add', add: 100 });
  return Object.assign(cluster, {
    one: node,
    totalWith: async (stateMachine) => (await (await cluster.start('a', { stateMachine })).read('total')).value,
    missedBecause: () => lines.find(({ message }) => message.includes('without a last snapshot'))?.fields.reason,
  });
}

describe('a class without a digest', () => {
  it('keeps its state for changed code after a graceful stop', async () => {
    await using cluster = await running();
    await cluster.one.stop();
    expect(await cluster.totalWith(new WithFee())).toBe(1_000);
  });

  it('is refused after a crash if changed code gives other results', async () => {
    await using cluster = await running();
    await cluster.one.stop({ graceful: false });
    await expect(cluster.totalWith(new WithFee())).rejects.toThrow('now gives another result');
    expect(await cluster.totalWith(new Counter())).toBe(1_000);
  });

  it('answers the first command of a type only once its record is written', async () => {
    await using cluster = await running();
    const storage = cluster.storages.get('a');
    const batch = storage.batch.bind(storage);
    const written = [];
    storage.batch = async (ops, options) => {
      if (ops.at(-1)?.key?.[0] === 'w'.charCodeAt(0)) written.push(await after(5).then(() => options));
      return batch(ops, options);
    };
    await cluster.one.apply({ type: 'add', add: 1 });
    expect(written).toEqual([]);
    await after(50);
    await cluster.one.apply({ type: 'refund', add: 1 });
    expect(written).toEqual([undefined, undefined]);
  });

  it('serves reads and commands although the write of a record hangs', async () => {
    await using cluster = await running();
    const storage = cluster.storages.get('a');
    const batch = storage.batch.bind(storage);
    storage.batch = async (ops, options) => {
      if (ops.at(-1)?.key?.[0] === 'w'.charCodeAt(0)) await after(900);
      return batch(ops, options);
    };
    await cluster.one.apply({ type: 'refund', add: 1 }, { timeoutMs: 100 });
    expect((await cluster.one.read('total', { timeoutMs: 100 })).value).toBe(1_001);
  });

  it('spends a small share of its time on slow results, and still compares the first of each type', async () => {
    let hashes = 0;
    const slow = (n) => ({ toJSON: () => [n, block(10), hashes++].at(0) });
    const returning = (fee) => ({ apply: ({ command }) => slow(command.type === 'rare' ? fee : 0) });
    await using cluster = await running(returning(10));
    for (let i = 0; i < 100; i++) await cluster.one.apply({ type: 'add' }).then(() => after(1));
    await cluster.one.apply({ type: 'rare' });
    expect(hashes).toBeLessThan(10);
    await cluster.one.stop({ graceful: false });
    const changed = Object.assign(new Counter(), returning(25));
    await expect(cluster.totalWith(changed)).rejects.toThrow("the command 'rare' in entry");
  });

  it('keeps records on a busy node too, with few writes', async () => {
    await using cluster = await running();
    const batch = vi.spyOn(cluster.storages.get('a'), 'batch');
    const records = () => batch.mock.calls.filter(([ops]) => ops.at(-1)?.key?.[0] === 'w'.charCodeAt(0)).length;
    for (let ms = 0; ms < 250; ms++) {
      // A short burst is recorded batch by batch.
      if (ms === 100) batch.mockClear();
      await cluster.one.applyMany(Array(10).fill({ add: 1 }));
      await after(1);
    }
    expect(records()).toBeLessThan(30);
    await cluster.one.apply({ add: 777 });
    await after(20);
    await cluster.one.stop({ graceful: false });
    const changed = Object.assign(new Counter(), {
      apply: (entry) => (entry.command.add === 777 ? 0 : Counter.prototype.apply.call(changed, entry)),
    });
    await expect(cluster.totalWith(changed)).rejects.toThrow('now gives another result');
    expect(await cluster.totalWith(new Counter())).toBe(4_277);
  });

  it('has records of all but the last 10 ms on a busy node', async () => {
    const timing = { heartbeatIntervalMs: 150, electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 2_000 };
    await using cluster = await TestCluster.start(['a'], timing);
    await cluster.node('a').barrier();
    const batch = vi.spyOn(cluster.storages.get('a'), 'batch');
    const records = () => batch.mock.calls.filter(([ops]) => ops.at(-1)?.key?.[0] === 'w'.charCodeAt(0)).length;
    for (let round = 0; round < 30; round++) {
      const before = records();
      for (const until = clock.now() + 15; clock.now() < until; await after(1)) {
        await cluster.node('a').applyMany(Array(20).fill({ add: 1 }));
      }
      expect(records()).toBeGreaterThan(before);
    }
  });

  it('writes few records for one caller, and the last one soon after its last command', async () => {
    const timing = { heartbeatIntervalMs: 2_000, electionTimeoutMinMs: 10_000, electionTimeoutMaxMs: 20_000 };
    await using cluster = await TestCluster.start(['a'], timing);
    const node = cluster.node('a');
    const batch = vi.spyOn(cluster.storages.get('a'), 'batch');
    const records = () => batch.mock.calls.filter(([ops]) => ops.at(-1)?.key?.[0] === 'w'.charCodeAt(0)).length;
    for (let i = 0; i < 20; i++) await node.apply({ add: 1 }).then(() => after(1));
    expect(records()).toBeGreaterThanOrEqual(20);
    for (let i = 0; i < 500; i++) await node.apply({ add: 1 }).then(() => after(1));
    expect(records()).toBeLessThan(140);
    await node.apply({ add: 1 });
    await node.apply({ add: 1 });
    const before = records();
    await after(11);
    expect(records()).toBe(before + 1);
  });

  it('records the state soon after a steady load ends, if the class has a digest', async () => {
    const timing = { heartbeatIntervalMs: 2_000, electionTimeoutMinMs: 10_000, electionTimeoutMaxMs: 20_000 };
    const silent = (fee) => {
      const machine = new Counter();
      return Object.assign(machine, {
        apply(entry) {
          const { add } = entry.command;
          Counter.prototype.apply.call(machine, { ...entry, command: { add: add === 777 ? add - fee : add } });
        },
        digest: () => machine.query('total'),
      });
    };
    await using cluster = new TestCluster(['a'], timing);
    const node = await cluster.start('a', { stateMachine: silent(0) });
    for (let i = 0; i < 200; i++) await node.apply({ add: 1 });
    await node.apply({ add: 777 });
    await after(20);
    await node.stop({ graceful: false });
    await expect(cluster.start('a', { stateMachine: silent(1) })).rejects.toThrow('does not replay its log');
  });

  it('replays a log without records, as 0.13.0 wrote it, and skips none of its commands', async () => {
    await using cluster = await running();
    await cluster.one.stop({ graceful: false });
    const storage = cluster.storages.get('a');
    await storage.open();
    await storage.batch([removeReplayRecords()]);
    await storage.close();
    await expect(cluster.totalWith(Object.assign(new Counter(), { commandTypes: ['other'] }))).rejects.toThrow('lacks');
    await cluster.node('a').stop();
    expect(await cluster.totalWith(new Counter())).toBe(1_000);
    await cluster.node('a').stop();
    expect(await cluster.totalWith(new WithFee())).toBe(1_000);
  });
});

describe('a result that a snapshot gives another form', () => {
  class Note {
    constructor(fields) {
      Object.assign(this, fields);
    }
  }
  const many = Object.fromEntries(Array.from({ length: 100 }, (_, i) => [`key${(i * 37) % 100}`, i]));
  const returning = (result, methods) => Object.assign(new Counter(), { apply: () => result }, methods);
  const digest = () => 0;

  /** Applies a command in a session, crashes, and gives the result of its retry on `next`. */
  async function retried(first, next) {
    await using cluster = await TestCluster.start(['a'], { stateMachine: first, logger: recordingLogger([]) });
    const apply = (node) => node.apply({}, { session: { id: 'own', sequence: 1 } });
    await apply(cluster.node('a'));
    await cluster.node('a').stop({ graceful: false });
    return (await apply(await cluster.start('a', { stateMachine: next }))).value;
  }

  it.each([
    ['lacks an undefined property', { id: 1, note: undefined, n: 2 }, { id: 1, n: 2 }],
    ['has another order', [{ id: 1, note: { a: 1, b: 2 }, n: 2 }], [{ id: 1, n: 2, note: { b: 2, a: 1 } }]],
    ['is no longer an instance', new Note({ b: 1, c: undefined, a: 2 }), { a: 2, b: 1 }],
    ['has many properties in another order', many, Object.fromEntries(Object.entries(many).reverse())],
  ])('is no change if it %s', async (_, before, after) => {
    expect(await retried(returning(before), returning(after))).toEqual(before);
  });

  it.each([
    [
      { a: 1, b: 2 },
      { b: 1, a: 2 },
    ],
    [{ a: undefined }, { a: null }],
    [
      [1, 2],
      [2, 1],
    ],
    [many, { ...many, key10: -1 }],
  ])('is told from another result: %#', async (before, after) => {
    await expect(retried(returning(before), returning(after))).rejects.toThrow('now gives another result');
  });

  it('is no change if the class has gained or lost its digest', async () => {
    const result = { b: 1, a: 2 };
    expect(await retried(returning(result), returning(result, { digest }))).toEqual(result);
    expect(await retried(returning(result, { digest }), returning(result))).toEqual(result);
  });
});

describe('the last snapshot of a stop', () => {
  /** A snapshot that takes this many seconds, and yields a part after each. */
  const taking = (seconds) => ({
    async *snapshot() {
      for (let i = 0; i < seconds; i++) yield after(1_000).then(() => Buffer.from(' '));
      yield Buffer.from(String(this.total));
    },
  });

  it('gets the time that it needs while it makes progress', async () => {
    await using cluster = await running(taking(50));
    await cluster.one.stop();
    expect(await cluster.totalWith(new WithFee())).toBe(1_000);
  });

  it.each([
    ['more than 60000 ms', taking(100), {}, 60_000],
    ['more than the 2000 ms', taking(100), { timeoutMs: 2_000 }, 2_000],
    ['no progress for 5000 ms', { snapshot: () => new Promise(() => {}) }, {}, 5_000],
    [
      'no progress for 5000 ms',
      {
        async *snapshot() {
          yield new Promise(() => {});
        },
      },
      {},
      5_000,
    ],
    ['a bug', { snapshot: () => Promise.reject(new Error('a bug')) }, {}, 0],
    ['not a function', { snapshot: undefined }, {}, 0],
  ])('is given up, and the stop succeeds: %s', async (reason, methods, how, limitMs) => {
    await using cluster = await running(methods);
    const startedAt = clock.now();
    await cluster.one.stop(how);
    expect(clock.now() - startedAt).toBeLessThan(limitMs + 500);
    expect(cluster.missedBecause()).toContain(reason);
    expect(await cluster.totalWith(new Counter())).toBe(1_000);
  });
});
