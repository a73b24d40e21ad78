import { CommandRejected, type StateMachine, startStream } from '@raft/core';
import { canonical } from '../linearizability/index.js';
import { difference } from './answers.js';
import { contextOf } from './subject.js';

/** A call's result, or the reason for its rejection. */
export async function resultOf(call: () => unknown): Promise<string> {
  try {
    return canonical(await call());
  } catch (error) {
    if (error instanceof CommandRejected) return `refused: ${canonical(error.reason)}`;
    throw error;
  }
}

/** Applies a command as entry `index`. */
export function outcome<C, R, Q, A>(machine: StateMachine<C, R, Q, A>, command: C, index: number): Promise<string> {
  const time = index * 10;
  return resultOf(() =>
    machine.apply({ index, term: 1, command, clusterTime: time, wallTime: time, ...contextOf(machine) }),
  );
}

export async function* pieces(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

export async function collect(stream: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const part of startStream(stream)) parts.push(Uint8Array.from(part));
  return Buffer.concat(parts);
}

export function mustEqual(expected: string, actual: string, what: string): void {
  if (expected !== actual) throw new Error(`${what}: ${difference(expected, actual)}`);
}
