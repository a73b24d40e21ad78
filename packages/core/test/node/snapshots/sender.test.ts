import type { SnapshotRequest } from '@raft/base';
import { expect, it, vi } from 'vitest';
import { SnapshotSender } from '../../../src/node/snapshots/sender.js';
import { snapshotAt } from '../../consensus/harness/index.js';
import { capabilities } from '../support/capabilities.js';
import { after } from '../support/clock.js';
import { contextWith } from '../support/context.js';

/** Sends 40 bytes in chunks of 4, and notes the offsets. */
function bench() {
  const offsets: number[] = [];
  const failed: string[] = [];
  const replica = { term: 2, leadership: { round: 1 } as object | null };
  // Taken when chunks were larger.
  const reader = vi.fn(() => async () => Buffer.alloc(9));
  const sender = new SnapshotSender(
    contextWith({
      capabilities,
      replica,
      store: { reader },
      transport: { send: (_: string, { offset }: SnapshotRequest) => offsets.push(offset) },
      readers: { add: () => {}, leave: () => {} },
      options: { electionTimeoutMaxMs: 200, snapshotBytesPerSecond: 0, snapshotChunkBytes: 4 },
      onFailed: (peer: string) => failed.push(peer),
    }),
  );
  const sent = async (afterMs = 1): Promise<number[]> => {
    await after(afterMs);
    return offsets.splice(0);
  };
  const answer = (offset: number): void =>
    sender.answered('b', { type: 'snapshotResponse', term: 2, round: 1, snapshotIndex: 5, offset, installed: false });
  sender.start('b', { key: { origin: 'own', index: 5, term: 2 }, metadata: snapshotAt(5, 2, { size: 40 }) });
  return { sender, reader, replica, sent, answer, failed };
}

it("lost chunks are resent from the receiver's offset, starting with a single chunk", async () => {
  const { sent, answer } = bench();
  expect(await sent()).toEqual([0, 4, 8, 12]);
  answer(4);
  expect(await sent()).toEqual([16]);
  expect(await sent(210)).toEqual([4]);
  answer(8);
  expect(await sent()).toEqual([8, 12, 16, 20]);
  answer(0);
  expect(await sent()).toEqual([0, 4, 8, 12]);
});

it('a send is abandoned if the receiver stays silent, but not while it responds', async () => {
  const { sent, answer, failed } = bench();
  await sent(900);
  answer(4);
  await sent(900);
  answer(8);
  await sent(3_900);
  expect(failed).toEqual([]);
  await sent(1_200);
  expect(failed).toEqual(['b']);
  expect(await sent(5_000)).toEqual([]);
});

it('a link on which a chunk takes longer than an election timeout is not flooded', async () => {
  const { sent, answer } = bench();
  let count = 0;
  /** Chunks that are in flight: one arrives every 300 ms. */
  const line: number[] = [];
  let wanted = 0;
  for (let round = 0; wanted < 40; round++) {
    expect(round, 'rounds until the snapshot has arrived').toBeLessThan(1_000);
    const more = await sent(300);
    count += more.length;
    line.push(...more);
    if (line.shift() === wanted) wanted += 4;
    answer(wanted);
  }
  expect(count).toBeLessThanOrEqual(15);
});

it('a leader sends no further snapshot chunks once its term has changed', async () => {
  const { replica, sent, answer } = bench();
  await sent();
  replica.term = 3;
  answer(8);
  expect(await sent()).toEqual([]);
});

it('the first send reads four chunks at once, and one beside it a single chunk', () => {
  const { sender, reader } = bench();
  sender.start('c', reader.mock.calls[0][0]);
  sender.stopAll();
  expect(reader.mock.calls.map(([, bytes]) => bytes)).toEqual([16, 4]);
});
