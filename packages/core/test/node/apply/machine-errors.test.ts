import { describe, expect, it } from 'vitest';
import { recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { jsonCodec, memoryStorage, RaftError, RaftNode } from '../../../src/index.js';
import { TestCluster, until } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

const bug = new TypeError('object is not iterable');
const fail = () => {
  throw bug;
};
const counterWith = (methods) => ({ stateMachine: Object.assign(new Counter(), methods) });
/** Fails once the state has changed. */
function failLater() {
  return this.total > 0 ? fail() : undefined;
}

function expectNamed(error, method, place) {
  expect(error).toMatchObject({ code: 'RAFT_STATE_MACHINE_FAILED', cause: bug, details: { method } });
  expect(error.message).toContain(`${method}()`);
  expect(error.message).toMatch(place);
  expect(error.message).toMatch(/object is not iterable\. The node has stopped.* start (it|the node) again/);
}

/** A stopped node with a snapshot at `index`. */
async function withSnapshot() {
  const cluster = await TestCluster.start(['a']);
  await cluster.node('a').apply({ add: 1 });
  const { index } = await cluster.node('a').snapshot();
  await cluster.node('a').stop();
  return { cluster, index };
}

describe('the error that stops a node names', () => {
  it.each([
    ['apply', /on entry \d+/, counterWith({ apply: fail })],
    ['apply', /on entry \d+/, counterWith({ apply: async () => fail() })],
    ['decode', /on entry \d+/, { codec: { ...jsonCodec(), decode: fail } }],
    ['digest', /after entry \d+/, counterWith({ digest: failLater })],
    ['nextWakeTime', /after entry \d+/, counterWith({ nextWakeTime: failLater, onWake() {} })],
    ['onWake', /on entry \d+/, counterWith({ nextWakeTime: () => 0, onWake: fail })],
    ['onVersionChange', /on entry \d+/, counterWith({ version: 2, onVersionChange: fail })],
  ])('%s', async (method, place, options) => {
    await using cluster = await TestCluster.start(['a'], options);
    const node = cluster.node('a');
    const closed = node.closed.catch((error) => error);
    await node.apply({ add: 1 }).catch(() => {});
    expectNamed(await closed, method, place);
  });

  it('restore and the snapshot, at a start', async () => {
    const { cluster, index } = await withSnapshot();
    const error = await cluster.start('a', counterWith({ restore: fail })).catch((thrown) => thrown);
    expectNamed(error, 'restore', new RegExp(`on the snapshot at entry ${index}:`));
    expect((await (await cluster.start('a')).read('total')).value).toBe(1);
    await cluster.node('a').stop();
  });

  it("restore, for the leader's snapshot", async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { trailingLogs: 0, trailingBytes: 0 });
    const closed = cluster.node('c').closed.catch((error) => error);
    await cluster.node('a').transferLeadership('a');
    cluster.machine('c').restore = async () => fail();
    cluster.network.isolate('c');
    await cluster.node('a').apply({ add: 7 });
    await cluster.node('a').snapshot();
    await until(() => cluster.node('a').stats().logEntries === 0);
    cluster.network.heal();
    expectNamed(await closed, 'restore', /on the snapshot at entry \d+/);
  });

  it('snapshot, if that fails in a cluster that was just recovered', async () => {
    const { cluster } = await withSnapshot();
    await RaftNode.recoverCluster({ nodeId: 'a', storage: cluster.storages.get('a') });
    const node = await cluster.start('a', counterWith({ snapshot: fail }));
    const message = expect.stringContaining('snapshot() of the state machine failed');
    await expect(node.closed).rejects.toMatchObject({ code: 'RAFT_SNAPSHOT_FAILED', cause: bug, message });
  });

  it('lastApplied', async () => {
    await using cluster = new TestCluster(['a']);
    expectNamed(
      await cluster.start('a', counterWith({ lastApplied: fail })).catch((error) => error),
      'lastApplied',
      /at the start/,
    );
  });

  it('resultAt', async () => {
    await using cluster = await TestCluster.start(['a']);
    const { index } = await cluster.node('a').session().apply({ add: 1 });
    await cluster.node('a').stop({ graceful: false });
    const start = cluster.start('a', counterWith({ lastApplied: () => index, resultAt: fail }));
    expectNamed(await start.catch((error) => error), 'resultAt', new RegExp(`for entry ${index}:`));
  });

  it('no method, and keeps its code, if restore has thrown a RaftError', async () => {
    const { cluster } = await withSnapshot();
    const newer = new RaftError('RAFT_UNSUPPORTED_VERSION', 'a newer format');
    await expect(cluster.start('a', counterWith({ restore: () => Promise.reject(newer) }))).rejects.toBe(newer);
  });
});

describe('a node keeps running, and names', () => {
  it.each([
    ['at its call', fail],
    [
      'in its stream',
      async function* () {
        yield Buffer.from('1');
        fail();
      },
    ],
  ])('a snapshot that throws %s', async (_, snapshot) => {
    await using cluster = await TestCluster.start(['a'], counterWith({ snapshot }));
    const { index } = await cluster.node('a').apply({ add: 1 });
    const message = expect.stringContaining(
      `snapshot() of the state machine failed at entry ${index}: ${bug.message}; nothing was lost. Repair`,
    );
    await expect(cluster.node('a').snapshot()).rejects.toMatchObject({
      code: 'RAFT_SNAPSHOT_FAILED',
      cause: bug,
      message,
    });
  });

  it('a versionOf that throws', async () => {
    await using cluster = await TestCluster.start(['a'], counterWith({ versionOf: fail }));
    const message = expect.stringContaining('versionOf()');
    await expect(cluster.node('a').apply({ add: 1 })).rejects.toMatchObject({
      code: 'RAFT_INVALID_COMMAND',
      cause: bug,
      message,
    });
  });

  it('a quotaUsage that throws, once', async () => {
    const lines = [];
    await using cluster = await TestCluster.start(['a'], {
      ...counterWith({ quotaUsage: fail }),
      logger: recordingLogger(lines),
    });
    cluster.node('a').stats();
    await cluster.node('a').healthCheck();
    expect(lines.filter(({ message }) => message.startsWith('quotaUsage()'))).toHaveLength(1);
  });
});

describe('a value that is no state machine', () => {
  it.each([
    ['a definition', { create: () => ({ stateMachine: new Counter() }) }, /spread its create\(\)/],
    ['the result of create()', { stateMachine: new Counter() }, /has no apply\(\)/],
    ['a promise', Promise.resolve(new Counter()), /await it/],
    ['a class', Counter, /give a new instance/],
  ])('is rejected by the constructor: %s', (_, stateMachine, named) => {
    const error = expect.objectContaining({ code: 'RAFT_INVALID_CONFIG', message: expect.stringMatching(named) });
    expect(() => new TestCluster(['a']).make('a', { stateMachine, storage: memoryStorage() })).toThrow(error);
  });

  it.each([{}, new (class Noop {})(), { restore() {} }])(
    'may be %o, whose node elects a leader and keeps commands out of its log',
    async (stateMachine) => {
      await using cluster = await TestCluster.start(['a'], { stateMachine });
      const node = await cluster.leader();
      await expect(node.apply({ add: 1 })).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
      await node.barrier();
      expect(node.state).toBe('running');
    },
  );
});
