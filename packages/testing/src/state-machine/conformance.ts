import { setTimeout as sleep } from 'node:timers/promises';
import { jsonCodec, type SnapshotContext, type StateMachine, startStream } from '@raft/core';
import { canonical } from '../linearizability/index.js';
import { Rng } from '../simulator/engine/random.js';
import { nodeTestRunner, type TestRunner } from '../storage/runner.js';
import { answersOf } from './answers.js';
import { persistenceCases } from './persistence.js';
import { withShiftedClock } from './shifted-clock.js';
import { maxDelayMs, startSlowly, unlessDisturbed } from './slow-start.js';
import { collect, mustEqual, outcome, pieces } from './steps.js';
import type { StateMachineSubject } from './subject.js';
import { contextOf } from './subject.js';

const commandsPerCase = 200;
const timeoutMs = 60_000;

/**
 * Defines the conformance tests for a `StateMachine`: the same commands give the same results and state, and a snapshot
 * holds the complete state at the time of the call, however it is split into chunks. With `reopen`, it also
 * checks `lastApplied`, `resultAt` and `persistThrough`.
 */
export function stateMachineConformance<C, R, Q, A>(
  subject: StateMachineSubject<C, R, Q, A>,
  runner: TestRunner = nodeTestRunner,
): void {
  const { describe } = runner;
  const it = (name: string, run: () => Promise<void>): unknown => runner.it(name, run, timeoutMs);
  const codec = subject.codec ?? jsonCodec<C>();
  const commands = (seed: number): C[] => {
    const { next } = new Rng(seed, 'commands');
    return Array.from({ length: commandsPerCase }, () => codec.decode(codec.encode(subject.command(next))));
  };
  const applied = async (seed: number, machine = subject.create()): Promise<StateMachine<C, R, Q, A>> => {
    for (const [i, command] of commands(seed).entries()) await outcome(machine, command, i + 1);
    return machine;
  };
  const context = (machine: StateMachine<C, R, Q, A>): SnapshotContext => ({
    ...contextOf(machine),
    ...(machine.lastApplied !== undefined && { index: commandsPerCase }),
  });

  describe('state machine', () => {
    it('gives the same results for the same commands', async () => {
      const one = subject.create();
      const other = subject.create();
      for (const [i, command] of commands(1).entries()) {
        // Shift only some commands: a duration with both ends shifted would still agree.
        const run = (): Promise<string> => outcome(other, command, i + 1);
        const there = i % 2 === 0 ? await run() : await withShiftedClock(run);
        mustEqual(await outcome(one, command, i + 1), there, `command ${i + 1}`);
      }
      mustEqual(await answersOf(one, subject), await answersOf(other, subject), 'the states differ');
    });

    it('is not changed by queries', async () => {
      const machine = await applied(2);
      mustEqual(await answersOf(machine, subject), await answersOf(machine, subject), 'a repeated query');
      // Also catches a query whose side effect shows only in later commands.
      const unasked = await applied(2);
      for (const [i, command] of commands(10).entries()) {
        const index = commandsPerCase + i + 1;
        mustEqual(await outcome(unasked, command, index), await outcome(machine, command, index), `command ${index}`);
      }
    });

    it('restores a snapshot from chunks of any size', async () => {
      const machine = await applied(3);
      const expected = await answersOf(machine, subject);
      const bytes = await collect(await machine.snapshot(context(machine)));
      for (const size of [1, 7, bytes.length + 1]) {
        const copy = subject.create();
        await copy.restore(pieces(bytes, size), context(copy));
        mustEqual(expected, await answersOf(copy, subject), `restored from chunks of ${size} bytes`);
      }
    });

    it('captures the state at the call, even if commands are applied while the snapshot is read', async () => {
      const machine = await applied(4);
      const expected = await answersOf(machine, subject);
      const stream = startStream(await machine.snapshot(context(machine)));
      for (const [i, command] of commands(5).entries()) await outcome(machine, command, commandsPerCase + i + 1);
      const copy = subject.create();
      await copy.restore(pieces(await collect(stream), 64), context(copy));
      mustEqual(expected, await answersOf(copy, subject), 'later commands show in the snapshot');
    });

    it('captures the state at the call, even if the first step of the stream is slow', async () => {
      const captured = (machine: StateMachine<C, R, Q, A>, meanwhile: () => Promise<void>) =>
        unlessDisturbed(async () => {
          const stream = await startSlowly(await machine.snapshot(context(machine)), meanwhile);
          const copy = subject.create();
          await copy.restore(pieces(await collect(stream), 64), context(copy));
          return answersOf(copy, subject);
        });
      const machine = await applied(4);
      const expected = await answersOf(machine, subject);
      const actual = await captured(machine, async () => {
        for (const [i, command] of commands(5).entries()) await outcome(machine, command, commandsPerCase + i + 1);
      });
      if (actual === undefined || actual === expected) return;
      // The commands are the cause only if the delay alone does no harm.
      if ((await captured(await applied(4), () => sleep(maxDelayMs))) !== expected) return;
      const what = 'the stream captures after an await. Capture in an async snapshot(), and then return the stream';
      mustEqual(expected, actual, what);
    });

    it('discards its previous state on restore', async () => {
      const machine = await applied(6);
      const bytes = await collect(await machine.snapshot(context(machine)));
      const other = await applied(7);
      await other.restore(pieces(bytes, 64), context(other));
      mustEqual(
        await answersOf(machine, subject),
        await answersOf(other, subject),
        'previous state survived the restore',
      );
    });

    it('continues after a restore as if it had applied every command itself', async () => {
      const machine = await applied(8);
      const copy = subject.create();
      await copy.restore(pieces(await collect(await machine.snapshot(context(machine))), 64), context(copy));
      for (const [i, command] of commands(9).entries()) {
        const index = commandsPerCase + i + 1;
        mustEqual(await outcome(machine, command, index), await outcome(copy, command, index), `command ${index}`);
      }
      mustEqual(await answersOf(machine, subject), await answersOf(copy, subject), 'the states differ');
    });

    it('gives equal digests for equal states, if it has digest()', async () => {
      const machine = await applied(11);
      const other = await applied(11);
      const digestOf = ({ digest }: StateMachine<C, R, Q, A>, self = machine): string => canonical(digest?.call(self));
      mustEqual(digestOf(machine), digestOf(other, other), 'the digests of the same commands');
      const copy = subject.create();
      await copy.restore(pieces(await collect(await machine.snapshot(context(machine))), 64), context(copy));
      mustEqual(digestOf(machine), digestOf(copy, copy), 'the digest after a restore');
    });

    for (const [name, run] of Object.entries(persistenceCases(subject, commands))) it(name, run);
  });
}
