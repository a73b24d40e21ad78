import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { memoryStorage } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

const failed = (message) => ({ code: 'RAFT_STATE_MACHINE_FAILED', message: expect.stringMatching(message) });
const reused = failed(/already used this instance/);
const late = failed(/restore\(\) of the state machine resolved while it was still reading/);
const counterWith = (methods) => Object.assign(new Counter(), methods);
const logger = recordingLogger([]);

/** Runs a node that adds 40, and restarts it twice with the instances that `machineOf` gives. */
async function restarts(machineOf) {
  await using cluster = new TestCluster(['a'], { snapshotChunkBytes: 4 });
  for (let run = 0; run < 3; run++) {
    const node = await cluster.start('a', { stateMachine: machineOf() });
    await node.apply({ add: 40 });
    await node.stop();
  }
}

/** Three members, of which c is cut off until the log that it lacks is compacted. Call `heal` to let it get a snapshot. */
async function withLaggingMember() {
  const cluster = await TestCluster.start(['a', 'b', 'c'], { logger, trailingLogs: 0, trailingBytes: 0 });
  await cluster.node('a').transferLeadership('a');
  cluster.network.isolate('c');
  await cluster.node('a').apply({ add: 7 });
  await cluster.node('a').snapshot();
  await until(() => cluster.node('a').stats().logEntries === 0);
  return cluster;
}

describe('an instance that another node has used', () => {
  it.each([
    ['after a crash', {}, { graceful: false }],
    ['without snapshots', { snapshotThreshold: 0, snapshotIntervalMs: 0 }, {}],
  ])('fails a restart %s, and a new instance has the state', async (_, options, how) => {
    const stateMachine = new Counter();
    await using cluster = await TestCluster.start(['a'], options);
    await cluster.node('a').stop();
    await (await cluster.start('a', { stateMachine })).apply({ add: 40 });
    await cluster.node('a').stop(how);
    await expect(cluster.start('a', { stateMachine })).rejects.toMatchObject(reused);
    expect(stateMachine.total).toBe(40);
    expect((await (await cluster.start('a')).read('total')).value).toBe(40);
  });

  it.each([
    ['a command', (node) => node.apply({ add: 1 })],
    ['a read', (node) => node.read('total')],
    ['a local read', (node) => node.read('total', { consistency: 'local' })],
    ['a snapshot', (node) => node.barrier().then(() => node.snapshot())],
    ['a watch', (node) => node.watch(null, { from: 1 }).next()],
  ])('stops the node of another cluster at %s', async (_, use) => {
    const stateMachine = counterWith({ openWatch: () => ({ take: () => ({ events: [1] }), close() {} }) });
    await using cluster = await TestCluster.start(['a'], { stateMachine, logger });
    await cluster.node('a').apply({ add: 40 });
    await cluster.node('a').stop();
    const node = await cluster.start('a', { storage: memoryStorage() });
    await expect(use(node)).rejects.toThrow();
    expect(node.failure).toMatchObject(reused);
    expect(stateMachine.total).toBe(40);
  });

  it('stops all but one of the running nodes that share it', async () => {
    const stateMachine = new Counter();
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { logger, stateMachine });
    await (await cluster.leader()).apply({ add: 1 });
    const failures = () => [...cluster.nodes.values()].flatMap(({ failure }) => failure ?? []);
    await until(() => failures().length === 2);
    expect(failures()).toMatchObject([reused, reused]);
    expect(stateMachine.total).toBe(1);
  });

  it('is sound if it is persistent, or replaced by a snapshot', async () => {
    const restored = new Counter();
    const persistent = counterWith({ lastApplied: () => persistent.seen.at(-1) ?? 0 });
    await restarts(() => persistent);
    await restarts(() => restored);
    expect([persistent.total, restored.total]).toEqual([120, 120]);
  });

  it("is sound if the leader's snapshot replaces its state first", async () => {
    const stateMachine = new Counter();
    await restarts(() => stateMachine);
    await using cluster = await withLaggingMember();
    await cluster.node('c').stop({ graceful: false });
    const node = await cluster.start('c', { stateMachine });
    cluster.network.heal();
    expect((await node.read('total')).value).toBe(7);
  });

  it('is sound if the other node has applied no command to it', async () => {
    await using cluster = new TestCluster(['a'], { stateMachine: new Counter() });
    const first = await cluster.start('a');
    await first.read('total');
    await first.stop();
    expect((await (await cluster.start('a')).apply({ add: 1 })).value).toBe(1);
  });
});

describe('a restore', () => {
  const readers = {
    'listens for lines': (bytes) => void createInterface({ input: Readable.from(bytes) }).on('line', () => {}),
    'does not return its promise': (bytes) => void text(bytes),
    'is asynchronous and awaits nothing': async (bytes) => void text(bytes),
  };

  async function stopped() {
    const cluster = await TestCluster.start(['a'], { logger, snapshotChunkBytes: 16 });
    await cluster.node('a').apply({ add: 1 });
    await cluster.node('a').stop();
    return cluster;
  }

  it.each(Object.entries(readers))('that %s fails the start', async (_, restore) => {
    await using cluster = await stopped();
    await expect(cluster.start('a', { stateMachine: counterWith({ restore }) })).rejects.toMatchObject(late);
    expect((await (await cluster.start('a')).read('total')).value).toBe(1);
  });

  it('that begins to read much later stops the node, and gets no chunk', async () => {
    await using cluster = await stopped();
    const got = [];
    const restore = (bytes) => void after(1_000).then(async () => got.push(await text(bytes)));
    const node = await cluster.start('a', { stateMachine: counterWith({ restore }) });
    await expect(node.closed).rejects.toMatchObject(late);
    expect(got).toEqual([]);
  });

  it("that does not return its promise stops a node at the leader's snapshot, before a read sees its state", async () => {
    await using cluster = await withLaggingMember();
    cluster.machine('c').restore = readers['does not return its promise'];
    const read = cluster.node('c').read('total');
    cluster.network.heal();
    await expect(read).rejects.toThrow();
    expect(cluster.node('c').failure).toMatchObject(late);
  });

  it.each([
    ['reads nothing', () => {}],
    ['stops after one chunk', async (bytes) => void (await bytes[Symbol.asyncIterator]().next())],
    ['reads everything', text],
    [
      'leaves a stream that reads ahead',
      async (bytes) => {
        for await (const _ of Readable.from(bytes)) break;
      },
    ],
  ])('that %s is sound', async (_, restore) => {
    await expect(restarts(() => counterWith({ restore }))).resolves.toBeUndefined();
  });
});

describe('a digest', () => {
  it.each([
    ['a promise', async () => 1],
    ['a promise that rejects', () => Promise.reject(new Error('no hash'))],
    ['an object', () => ({ sum: 1 })],
    ['a Map', () => new Map()],
    ['a list of objects', () => [{ sum: 1 }]],
  ])('that is %s fails the start', async (_, digest) => {
    await using cluster = new TestCluster(['a'], { stateMachine: counterWith({ digest }), checkReplay: false });
    await expect(cluster.start('a')).rejects.toMatchObject(failed(/^digest\(\).*Make it synchronous/));
  });

  it('that becomes an object stops the node', async () => {
    const stateMachine = counterWith({ digest: () => (stateMachine.total === 0 ? 0 : {}) });
    await using cluster = await TestCluster.start(['a'], { stateMachine, logger });
    await expect(cluster.node('a').apply({ add: 1 })).rejects.toThrow();
    expect(cluster.node('a').failure).toMatchObject(failed(/^digest\(\).*an object/));
  });

  it.each([
    ["has a user's text", () => '[object Object]'],
    ['is a list of numbers', () => [1, 2]],
    ['is a Buffer', () => Buffer.from('ab')],
    ['is a BigInt', () => 1n],
    [
      'needs a first command',
      function () {
        return this.seen.reduce((sum, index) => sum + index);
      },
    ],
  ])('that %s is sound', async (_, digest) => {
    await using cluster = await TestCluster.start(['a'], { stateMachine: counterWith({ digest }) });
    expect((await cluster.node('a').applyMany(Array(300).fill({ add: 1 }))).length).toBe(300);
    expect(cluster.node('a').state).toBe('running');
  });
});

it.each([
  ['a promise', async () => 0],
  ['NaN', () => Number.NaN],
])('a nextWakeTime that returns %s fails the start', async (_, nextWakeTime) => {
  await using cluster = new TestCluster(['a'], { stateMachine: counterWith({ nextWakeTime, onWake() {} }) });
  await expect(cluster.start('a')).rejects.toMatchObject(failed(/^nextWakeTime\(\).*Make it synchronous/));
});

it('an asynchronous versionOf rejects the command before the log', async () => {
  const stateMachine = counterWith({ versionOf: async () => 2 });
  await using cluster = await TestCluster.start(['a'], { stateMachine });
  await expect(cluster.node('a').apply({ add: 1 })).rejects.toThrow(/versionOf\(\).*must be synchronous/);
  expect(stateMachine.total).toBe(0);
});

it('a slow digest is logged as a slow call', async () => {
  const lines = [];
  await using cluster = new TestCluster(['a']);
  let spentMs = 0;
  const digest = () => {
    spentMs += 100;
    return 1;
  };
  const slowed = Object.assign(Object.create(clock), { now: () => clock.now() + spentMs });
  const stateMachine = Object.assign(new Counter(), { digest });
  const node = await cluster.start('a', { stateMachine, clock: slowed, logger: recordingLogger(lines) });
  await node.apply({ add: 1 });
  await until(() => lines.some(({ fields }) => fields.kind === 'digest'));
  expect(lines.find(({ fields }) => fields.kind === 'digest').message).toBe('a call of the state machine was slow');
});
