import { expect, it, vi } from 'vitest';
import { recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { RaftError } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

/** Reads its live total late in its snapshot, after `step`. */
class Live extends Counter {
  isReading = false;
  step = () => after(500);

  async *snapshot() {
    this.isReading = true;
    yield Buffer.alloc(100, ' ');
    yield (await this.step()) ?? Buffer.alloc(0);
    yield* super.snapshot();
    this.isReading = false;
  }
}

/** A node at a total of 1 that has begun a snapshot, and a command that was sent after that. */
async function reading(fields, prepare = () => {}) {
  const machine = Object.assign(new Live(), fields);
  const options = { logger: recordingLogger([]), snapshotChunkBytes: 16 };
  const cluster = new TestCluster(['a'], options);
  const node = await cluster.start('a', { stateMachine: machine });
  await node.apply({ add: 1 });
  prepare(cluster.storages.get('a'));
  const taken = node.snapshot().catch((error) => error);
  await until(() => machine.isReading);
  return Object.assign(cluster, { one: node, live: machine, taken, added: node.apply({ add: 1 }) });
}

it('a command waits while the live state is read, so that a restart applies it once', async () => {
  await using cluster = await reading();
  expect((await cluster.one.read('total', { consistency: 'local' })).value).toBe(1);
  await cluster.added;
  expect(cluster.live.isReading).toBe(false);
  await cluster.taken;
  await cluster.one.stop({ graceful: false });
  expect((await (await cluster.start('a')).read('total')).value).toBe(2);
});

it.each([
  ['concurrentSnapshot', { concurrentSnapshot: true }],
  ['lastApplied', { lastApplied: () => 0 }],
])('a command does not wait for a class with %s', async (_, fields) => {
  await using cluster = await reading(fields);
  await cluster.added;
  expect(cluster.live.isReading).toBe(true);
});

it.each([
  ['throws', () => after(100).then(() => Promise.reject(new Error('a bug')))],
  ['yields no bytes', () => after(100).then(() => 'text')],
])('commands continue if the stream %s', async (_, step) => {
  await using cluster = await reading({ step });
  expect(await cluster.taken).toMatchObject({ code: 'RAFT_SNAPSHOT_FAILED' });
  expect((await cluster.added).value).toBe(2);
});

it('commands continue if the store fails, even if the stream does not close', async () => {
  const snapshot = function () {
    this.isReading = true;
    const next = async () => ({ value: Buffer.alloc(100) });
    return { [Symbol.asyncIterator]: () => ({ next, return: () => new Promise(() => {}) }) };
  };
  const isFull = () => after(100).then(() => Promise.reject(new RaftError('RAFT_STORAGE_UNAVAILABLE', 'disk full')));
  await using cluster = await reading({ snapshot }, (storage) =>
    vi.spyOn(storage, 'set').mockImplementationOnce(isFull),
  );
  expect(await cluster.taken).toMatchObject({ code: 'RAFT_SNAPSHOT_FAILED' });
  expect((await cluster.added).value).toBe(2);
});

it.each([[{}], [{ graceful: false }]])('stop(%j) ends the wait, and loses nothing', async (how) => {
  await using cluster = await reading();
  cluster.added.catch(() => {});
  await after(100);
  await cluster.one.stop(how);
  expect((await (await cluster.start('a')).read('total')).value).toBe(2);
});

it('a command does not wait for the reader of a backup', async () => {
  await using cluster = await TestCluster.start(['a'], { stateMachine: new Live(), snapshotChunkBytes: 16 });
  const node = cluster.node('a');
  await node.apply({ add: 1 });
  const backup = node.backup()[Symbol.asyncIterator]();
  await backup.next();
  expect((await node.apply({ add: 1 })).value).toBe(2);
  await backup.return();
});
