// @module-tag variant

import { expect, it } from 'vitest';
import { type BatchOp, memoryStorage, systemClock } from '../../src/index.js';
import { TestCluster, until } from '../node/support/cluster.js';
import { Counter } from '../node/support/counter.js';

const chunkBytes = 64 * 1024;
const chunks = 256;

class LargeCounter extends Counter {
  override async *snapshot(): AsyncGenerator<Uint8Array> {
    yield* super.snapshot();
    yield Buffer.alloc(chunks * chunkBytes);
  }
}

/** A storage that completes each operation synchronously. */
function synchronousStorage() {
  const storage = memoryStorage();
  const sizes = new Map<string, number>();
  let _reset: NodeJS.Immediate | undefined;
  let bytes = 0;
  const longest = { bytes: 0 };
  const work = (amount: number): void => {
    bytes += amount;
    longest.bytes = Math.max(longest.bytes, bytes);
    _reset ??= setImmediate(() => {
      _reset = undefined;
      bytes = 0;
    });
  };
  const workOf = (op: BatchOp): number => {
    if (op.type === 'delete') return 0;
    if (op.type === 'set') {
      sizes.set(Buffer.from(op.key).toString('hex'), op.value.length);
      return op.value.length;
    }
    let removed = 0;
    for (const [key, size] of sizes) {
      if (key < Buffer.from(op.start).toString('hex') || key >= Buffer.from(op.end).toString('hex')) continue;
      sizes.delete(key);
      removed += size;
    }
    return removed;
  };
  const batch = storage.batch.bind(storage);
  const getRange = storage.getRange.bind(storage);
  storage.batch = (ops, options) => {
    for (const op of ops) work(workOf(op));
    return batch(ops, options);
  };
  storage.getRange = async (start, end, options) => {
    const found = await getRange(start, end, options);
    work(found.reduce((sum, { value }) => sum + value.length, 0));
    return found;
  };
  return { storage, longest };
}

/**
 * With a synchronous driver every chunk was written in the same iteration of the event loop: a snapshot of 64 MiB
 * blocked heartbeats for 2 s and cost a leader its leadership.
 */
it('yields to the event loop every few chunks of a snapshot that is written, read or removed', async () => {
  const { storage, longest } = synchronousStorage();
  await using cluster = new TestCluster(['a'], { clock: systemClock, snapshotChunkBytes: chunkBytes });
  const node = await cluster.start('a', { storage, stateMachine: new LargeCounter() });
  await until(() => node.isLeader);
  await node.apply({ add: 1 });
  /** The largest share of the snapshot that was processed in one event-loop iteration. */
  const partDuring = async (run: () => Promise<unknown>): Promise<number> => {
    longest.bytes = 0;
    await run();
    return longest.bytes / (chunks * chunkBytes);
  };
  const writing = await partDuring(() => node.snapshot());
  const reading = await partDuring(async () => {
    for await (const part of node.backup()) expect(part.length).toBeLessThanOrEqual(chunkBytes);
  });
  await node.apply({ add: 1 });
  const replacing = await partDuring(() => node.snapshot());
  for (const part of [writing, reading, replacing]) expect(part).toBeLessThan(1 / 3);
});
