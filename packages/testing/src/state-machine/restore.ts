import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { RaftError, type SnapshotContext, type StateMachine } from '@raft/core';

/** How long the kit waits for work that `restore` has left running. */
export const lateWorkMs = 100;

/** `restore` resolved too early. Any other difference that follows from this would only mislead. */
export class EarlyRestore extends Error {}

/** After this many small chunks, the rest of a large snapshot comes in larger chunks, which keeps the kit fast. */
const maxSmallChunks = 50_000;
const largeChunkBytes = 4_093;

export function pieces(bytes: Uint8Array, size: number): Uint8Array[] {
  const chunks: Uint8Array[] = [];
  for (let at = 0; at < bytes.length; at += chunks.at(-1)!.length) {
    chunks.push(bytes.subarray(at, at + (chunks.length < maxSmallChunks ? size : Math.max(size, largeChunkBytes))));
  }
  return chunks;
}

/** Calls `restore`, and throws `EarlyRestore` if it goes on reading after it has resolved. It may stop reading early. */
export async function restore(
  machine: Pick<StateMachine, 'restore'>,
  chunks: readonly Uint8Array[],
  context: SnapshotContext,
): Promise<void> {
  let delivered = 0;
  async function* stream(): AsyncGenerator<Uint8Array> {
    for (const chunk of chunks) {
      // A node reads from a disk, so a reader that nobody awaits cannot finish within the same turn.
      if (delivered === chunks.length - 1) await turn();
      delivered++;
      yield chunk;
    }
  }
  const input = stream();
  let isClosed = false;
  // `Readable.from` reads ahead. A chunk that arrives after its reader has closed the stream reaches nobody.
  for (const name of ['return', 'throw'] as const) {
    const close = input[name].bind(input);
    input[name] = (value: never) => {
      isClosed = true;
      return close(value);
    };
  }
  try {
    await machine.restore(input, context);
  } catch (cause) {
    throw new Error(`restore() threw: ${RaftError.from(cause).message}`, { cause });
  }
  const inTime = delivered;
  if (isClosed || inTime === chunks.length) return;
  await sleep(lateWorkMs);
  if (delivered === inTime) return;
  throw new EarlyRestore(
    'restore() resolved while it was still reading the snapshot. A node applies the next command at once, and the rest of the snapshot would undo it: let restore() await the end of its stream',
  );
}
