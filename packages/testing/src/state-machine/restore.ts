import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { RaftError, type SnapshotContext, type StateMachine } from '@raft/core';

/** How long the kit waits for work that `restore` has left running. */
export const lateWorkMs = 100;

/** `restore` resolved too early. Any other difference that follows from this would only mislead. */
export class EarlyRestore extends Error {}

export function pieces(bytes: Uint8Array, size: number): Uint8Array[] {
  return Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) => bytes.subarray(i * size, (i + 1) * size));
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
  try {
    await machine.restore(stream(), context);
  } catch (cause) {
    throw new Error(`restore() threw: ${RaftError.from(cause).message}`, { cause });
  }
  const inTime = delivered;
  if (inTime < chunks.length) await sleep(lateWorkMs);
  if (delivered === inTime) return;
  throw new EarlyRestore(
    'restore() resolved while it was still reading the snapshot. A node applies the next command at once, and the rest of the snapshot would undo it: let restore() await the end of its stream',
  );
}
