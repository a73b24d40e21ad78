import { isUint8Array } from 'node:util/types';
import { digestOf as checkedDigestOf, startStream } from '@raft/base/internal';
import { CommandRejected, RaftError, type StateMachine } from '@raft/core';
import { canonical, display } from '../linearizability/canonical.js';
import { difference } from './answers.js';
import { contextOf } from './subject.js';

export const rejectedPrefix = 'refused: ';

/** A call's result, or the reason for its rejection. */
export async function resultOf(call: () => unknown): Promise<string> {
  try {
    return canonical(await call());
  } catch (error) {
    if (error instanceof CommandRejected) return rejectedPrefix + canonical(error.reason);
    throw error;
  }
}

/** Applies a command as entry `index`. It throws `CommandRejected` as it is, and explains any other error. */
export async function apply<C, R, Q, A>(machine: StateMachine<C, R, Q, A>, command: C, index: number): Promise<R> {
  const time = index * 10;
  try {
    return await machine.apply({ index, term: 1, command, clusterTime: time, wallTime: time, ...contextOf(machine) });
  } catch (cause) {
    if (cause instanceof CommandRejected) throw cause;
    const what = `apply() threw for the command ${display(command)}: ${RaftError.from(cause).message}`;
    throw new Error(`${what}. That would stop every node: to reject a command, throw CommandRejected`, { cause });
  }
}

/** Applies a command as entry `index`, and returns its result or rejection as text. */
export function outcome<C, R, Q, A>(machine: StateMachine<C, R, Q, A>, command: C, index: number): Promise<string> {
  return resultOf(() => apply(machine, command, index));
}

/** The digest as members compare it. It is empty if the state machine has none, or has turned it off. */
export function digestOf(machine: Pick<StateMachine, 'digest'>): string {
  try {
    return checkedDigestOf(machine) ?? '';
  } catch (cause) {
    throw new Error(`digest() failed: ${RaftError.from(cause).message}`, { cause });
  }
}

export async function collect(stream: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const part of startStream(stream)) {
    if (!isUint8Array(part)) throw new TypeError('snapshot() must yield bytes: convert a string with Buffer.from()');
    parts.push(Uint8Array.from(part));
  }
  return Buffer.concat(parts);
}

export function mustEqual(expected: string, actual: string, what: string): void {
  if (expected !== actual) throw new Error(`${what}: ${difference(expected, actual)}`);
}
