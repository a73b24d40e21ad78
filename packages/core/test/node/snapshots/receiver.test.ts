import { expect, it } from 'vitest';
import type { IncomingChunk } from '../../../src/consensus/state/effects.js';
import { SnapshotReceiver } from '../../../src/node/snapshots/receiver.js';
import { snapshotAt } from '../../consensus/harness/index.js';
import { after } from '../support/clock.js';
import { contextWith } from '../support/context.js';

it('while the disk hangs, excess chunks are dropped and requested again later', async () => {
  const snapshot = snapshotAt(5, 2, { size: 400 });
  let go = (): void => {};
  const hangs = new Promise<void>((resolve) => {
    go = resolve;
  });
  const put: number[] = [];
  const stored: number[] = [];
  const receiver = new SnapshotReceiver(
    contextWith({
      store: {
        remove: async () => {},
        putChunk: async (_: unknown, offset: number) => {
          put.push(offset);
          await hangs;
        },
      },
      onStored: (_: string, __: number, offset: number) => stored.push(offset),
    }),
  );
  const receive = (offset: number): void => {
    const request = { type: 'snapshotRequest', term: 2, round: 1, snapshot, offset, data: Buffer.alloc(4) } as const;
    receiver.receive({ from: 'a', request } as IncomingChunk);
  };
  for (let offset = 0; offset < 400; offset += 4) receive(offset);
  await after(1);
  expect(put).toEqual([0]);
  go();
  await after(1);
  expect(stored.at(-1)).toBe(32);
  receive(32);
  await after(1);
  expect(stored.at(-1)).toBe(36);
});
