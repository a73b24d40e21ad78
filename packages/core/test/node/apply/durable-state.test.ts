import { Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { outcomeEnd, outcomeKey, snapshotDataEnd, snapshotDataStart } from '../../../src/disk/keys.js';
import {
  type AppliedEntry,
  type BatchOp,
  CommandRejected,
  memoryStorage,
  RaftError,
  RaftNode,
  type StateMachine,
} from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';
import type { Add } from '../support/counter.js';

/** What a database would keep: the total, how far it is applied, and the results. */
interface Kept {
  total: number;
  index: number;
  readonly results: Map<number, number>;
  applies: number;
}

function emptyStore(): Kept {
  return { total: 0, index: 0, results: new Map(), applies: 0 };
}

/** A persistent counter: every apply is one transaction. */
class StoredCounter implements StateMachine<Add, number, 'total', number> {
  constructor(protected readonly kept: Kept) {}

  apply({ index, command }: AppliedEntry<Add>): number {
    this.kept.applies++;
    this.kept.index = index;
    if (command.add < 0) throw new CommandRejected('only positive numbers can be added', command.add);
    this.kept.total += command.add;
    this.kept.results.set(index, this.kept.total);
    return this.kept.total;
  }

  query(): number {
    return this.kept.total;
  }

  async *snapshot(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(JSON.stringify([this.kept.total, this.kept.index]));
  }

  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    let text = '';
    for await (const chunk of snapshot) text += Buffer.from(chunk).toString();
    [this.kept.total, this.kept.index] = JSON.parse(text) as [number, number];
  }

  lastApplied(): number {
    return this.kept.index;
  }
}

class RecallingCounter extends StoredCounter {
  resultAt(index: number): { value: number } {
    const value = this.kept.results.get(index);
    if (value === undefined) throw new CommandRejected('only positive numbers can be added', -1);
    return { value };
  }
}

const session = { id: 'client', sequence: 1 };
const refused = { id: 'client', sequence: 2 };

describe('with a persistent state machine', () => {
  it('a session command is not applied again after a restart, and has the same response', async () => {
    const kept = emptyStore();
    await using cluster = new TestCluster(['a']);
    const node = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    const first = await node.apply({ add: 3 }, { session });
    const rejection = await node.apply({ add: -1 }, { session: refused }).catch((error: unknown) => error);
    await node.apply({ add: 1 });
    await node.stop();
    const restarted = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    expect(await restarted.apply({ add: 3 }, { session })).toEqual(first);
    const again = await restarted.apply({ add: -1 }, { session: refused }).catch((error: unknown) => error);
    expect(JSON.stringify(again)).toBe(JSON.stringify(rejection));
    expect(kept).toMatchObject({ total: 4, applies: 3 });
  });

  it('a restart does not reset the state to the latest snapshot', async () => {
    const kept = emptyStore();
    await using cluster = new TestCluster(['a']);
    const node = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    await node.apply({ add: 3 });
    await node.snapshot();
    await node.apply({ add: 1 });
    await node.stop();
    const restarted = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    expect((await restarted.read('total')).value).toBe(4);
    expect(kept.applies).toBe(2);
  });

  /** A crash right after the state machine's transaction, before core has written the results down. */
  async function crashed(cluster: TestCluster, kept: Kept): Promise<void> {
    const node = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    await node.apply({ add: 3 }, { session });
    await node.apply({ add: -1 }, { session: refused }).catch(() => {});
    await node.stop();
    const storage = cluster.storages.get('a')!;
    await storage.open();
    await storage.batch([{ type: 'deleteRange', start: outcomeKey(0), end: outcomeEnd }]);
    await storage.close();
  }

  it('a command that is retried after a crash gets its result from the state machine if the node had not stored it, and is not applied again', async () => {
    const kept = emptyStore();
    await using cluster = new TestCluster(['a']);
    await crashed(cluster, kept);
    const restarted = await cluster.start('a', { stateMachine: new RecallingCounter(kept) });
    expect((await restarted.apply({ add: 3 }, { session })).value).toBe(3);
    const again = restarted.apply({ add: -1 }, { session: refused });
    await expect(again).rejects.toMatchObject({ code: 'RAFT_COMMAND_REJECTED' });
    expect(kept.applies).toBe(2);
  });

  it('a result that the state machine has supplied is persisted', async () => {
    const kept = emptyStore();
    await using cluster = new TestCluster(['a']);
    await crashed(cluster, kept);
    await (await cluster.start('a', { stateMachine: new RecallingCounter(kept) })).stop();
    const restarted = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    expect((await restarted.apply({ add: 3 }, { session })).value).toBe(3);
  });

  it('an unknown result is reported as lost, and the command is still not applied again', async () => {
    const kept = emptyStore();
    await using cluster = new TestCluster(['a']);
    await crashed(cluster, kept);
    const restarted = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    await expect(restarted.apply({ add: 3 }, { session })).rejects.toMatchObject({
      code: 'RAFT_SESSION_EXPIRED',
      indeterminate: true,
      message: expect.stringContaining('its result was lost'),
    });
    expect(kept).toMatchObject({ total: 3, applies: 2 });
  });

  it('if a command is applied but its result cannot be stored, the error says that it may have been applied', async () => {
    const kept = emptyStore();
    await using cluster = new TestCluster(['a']);
    const node = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    await until(() => node.isLeader);
    const storage = cluster.storages.get('a')!;
    const { batch } = storage;
    const isOutcome = (op: BatchOp): boolean => 'key' in op && outcomeKey(0)[0] === op.key[0];
    storage.batch = (ops, options) => {
      if (!ops.some(isOutcome)) return batch.call(storage, ops, options);
      return Promise.reject(new RaftError('RAFT_STORAGE_UNAVAILABLE', 'the disk is full'));
    };
    const applied = node.apply({ add: 3 }, { session });
    await expect(applied).rejects.toMatchObject({
      message: expect.stringContaining('the disk is full; the command was applied nevertheless'),
      indeterminate: true,
      retryable: false,
    });
    expect(kept.total).toBe(3);
  });

  it('a session command fails at its deadline with an indeterminate timeout if storing its result takes too long', async () => {
    const kept = emptyStore();
    await using cluster = new TestCluster(['a']);
    const node = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    await until(() => node.isLeader);
    const storage = cluster.storages.get('a')!;
    const { batch } = storage;
    const isOutcome = (op: BatchOp): boolean => 'key' in op && outcomeKey(0)[0] === op.key[0];
    storage.batch = async (ops, options) => {
      if (ops.some(isOutcome)) await after(5_000);
      return batch.call(storage, ops, options);
    };
    const startedAt = clock.now();
    await expect(node.apply({ add: 3 }, { session, timeoutMs: 300 })).rejects.toMatchObject({
      code: 'RAFT_TIMEOUT',
      indeterminate: true,
    });
    expect(clock.now() - startedAt).toBeLessThanOrEqual(302);
    expect(kept.total).toBe(3);
  });

  it('after recoverCluster, state from entries that the log has lost is reset from a snapshot, or fails the start if there is no snapshot', async () => {
    for (const takesSnapshot of [true, false]) {
      const kept = emptyStore();
      await using cluster = new TestCluster(['a']);
      const node = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
      for (let i = 0; i < 3; i++) await node.apply({ add: 1 });
      if (takesSnapshot) await node.snapshot();
      await node.apply({ add: 1 });
      await node.stop();
      // The last log record was lost, but not its effects.
      kept.index++;
      kept.total += 100;
      const storage = cluster.storages.get('a')!;
      await RaftNode.recoverCluster({ storage, nodeId: 'a' });
      if (!takesSnapshot) {
        const refused = cluster.make('a', { stateMachine: new StoredCounter(kept) });
        await expect(refused.start()).rejects.toThrow("Move the state machine's own data aside");
        Object.assign(kept, emptyStore());
      }
      const recovered = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
      expect((await recovered.read('total')).value).toBe(4);
      await recovered.stop();
      const again = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
      expect((await again.apply({ add: 1 })).value).toBe(5);
    }
  });

  it('no entry is applied twice after a recovery with a corrupt snapshot', async () => {
    const kept = emptyStore();
    await using cluster = new TestCluster(['a']);
    const node = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    for (let i = 0; i < 3; i++) await node.apply({ add: 1 });
    await node.snapshot();
    await node.apply({ add: 1 });
    await node.stop();
    const storage = cluster.storages.get('a')!;
    await storage.open();
    const [chunk] = await storage.getRange(snapshotDataStart, snapshotDataEnd);
    chunk!.value[chunk!.value.length - 1]! ^= 1;
    await storage.set(chunk!.key, chunk!.value);
    await storage.close();
    for (let i = 0; i < 2; i++) await RaftNode.recoverCluster({ storage, nodeId: 'a' });
    const recovered = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    expect((await recovered.read('total')).value).toBe(4);
  });

  it('a backup replaces its state', async () => {
    const kept = emptyStore();
    await using cluster = new TestCluster(['a']);
    const node = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    await node.apply({ add: 1 });
    const backup: Uint8Array[] = [];
    for await (const chunk of node.backup()) backup.push(chunk);
    await node.apply({ add: 100 });
    await node.stop();
    const storage = memoryStorage();
    await RaftNode.restore(Readable.from(backup), storage);
    cluster.storages.set('a', storage);
    const restored = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    expect((await restored.read('total')).value).toBe(1);
  });

  it('results are kept on the disk only until their entries are compacted', async () => {
    const tiny = { snapshotThreshold: 20, snapshotMinBytes: 0, trailingLogs: 0, trailingBytes: 1 };
    const kept = emptyStore();
    await using cluster = new TestCluster(['a'], tiny);
    const node = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    const client = node.session();
    const first = await node.apply({ add: 1 }, { session });
    for (let i = 0; i < 100; i++) await client.apply({ add: 1 });
    await until(() => node.stats().firstLogIndex > 50);
    await node.stop();
    const storage = cluster.storages.get('a')!;
    await storage.open();
    const records = await storage.getRange(outcomeKey(0), outcomeEnd);
    await storage.close();
    expect(records.length).toBeLessThan(60);
    const restarted = await cluster.start('a', { stateMachine: new StoredCounter(kept) });
    expect(await restarted.apply({ add: 1 }, { session })).toEqual(first);
  });
});
