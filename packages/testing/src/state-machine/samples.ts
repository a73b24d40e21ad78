import { encodeExactly } from '@raft/base/internal';
import { type Codec, jsonCodec, type SnapshotContext, type StateMachine } from '@raft/core';
import { Rng } from '../simulator/engine/random.js';
import { answersOf } from './answers.js';
import { pieces, restore } from './restore.js';
import { collect, outcome } from './steps.js';
import { contextOf, type StateMachineSubject } from './subject.js';

export const commandsPerCase = 200;

/** The tests of one topic, by name. */
export type Cases = Record<string, () => Promise<void>>;

/** Makes the commands, states and snapshots that the kit's tests start from. */
export class Samples<C, R, Q, A> {
  readonly codec: Codec<C>;

  constructor(readonly subject: StateMachineSubject<C, R, Q, A>) {
    this.codec = subject.codec ?? jsonCodec<C>();
  }

  /** New objects at each call, as each node decodes its own: a state machine may keep or change them. */
  commands(seed: number): C[] {
    const { codec, subject } = this;
    const { next } = new Rng(seed, 'commands');
    return Array.from({ length: commandsPerCase }, () => codec.decode(encodeExactly(subject.command(next), codec)));
  }

  /** A new instance that has applied the first `count` commands of the seed. */
  async applied(seed: number, count = commandsPerCase): Promise<StateMachine<C, R, Q, A>> {
    const machine = this.subject.create();
    for (const [i, command] of this.commands(seed).slice(0, count).entries()) await outcome(machine, command, i + 1);
    return machine;
  }

  /** Applies further commands to a state from `applied`, and returns a line for the result of each. */
  async continue(machine: StateMachine<C, R, Q, A>, seed: number): Promise<string> {
    const lines: string[] = [];
    for (const [i, command] of this.commands(seed).entries()) {
      const index = commandsPerCase + i + 1;
      lines.push(`command ${index} → ${await outcome(machine, command, index)}`);
    }
    return lines.join('\n');
  }

  answers(machine: StateMachine<C, R, Q, A>): Promise<string> {
    return answersOf(machine, this.subject);
  }

  context(machine: StateMachine<C, R, Q, A>): SnapshotContext {
    return { ...contextOf(machine), ...(machine.lastApplied !== undefined && { index: commandsPerCase }) };
  }

  async snapshot(machine: StateMachine<C, R, Q, A>): Promise<Buffer> {
    return collect(await machine.snapshot(this.context(machine)));
  }

  /** Restores `machine`, by default a new instance, from chunks of `size` bytes. */
  async restored(bytes: Uint8Array, size = 64, machine = this.subject.create()): Promise<StateMachine<C, R, Q, A>> {
    await restore(machine, pieces(bytes, size), this.context(machine));
    return machine;
  }
}
