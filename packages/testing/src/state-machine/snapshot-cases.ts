import { setTimeout as sleep } from 'node:timers/promises';
import { hasConcurrentSnapshot, startStream } from '@raft/base/internal';
import { RaftError, type StateMachine } from '@raft/core';
import { EarlyRestore, lateWorkMs } from './restore.js';
import { type Cases, commandsPerCase, type Samples } from './samples.js';
import { maxDelayMs, startSlowly, unlessDisturbed } from './slow-start.js';
import { collect, digestOf, mustEqual } from './steps.js';

export const chunkEndAdvice =
  'restore() breaks where a chunk ends. A chunk can end inside a line or a character: decode with a TextDecoder and { stream: true }, and keep the unfinished line for the next chunk';

const mergeAdvice = 'restore() keeps a part of the previous state. Let it first reset every field';

/** The tests of `snapshot` and `restore`. */
export function snapshotCases<C, R, Q, A>(samples: Samples<C, R, Q, A>): Cases {
  type Machine = StateMachine<C, R, Q, A>;

  /** Restores a new instance from one chunk, and compares it with the answers at the snapshot. */
  async function mustRestore(bytes: Buffer, expected: string): Promise<Machine> {
    const copy = await samples.restored(bytes, bytes.length + 1);
    const actual = await samples.answers(copy);
    if (actual === expected) return copy;
    await sleep(lateWorkMs);
    const what =
      (await samples.answers(copy)) === expected
        ? 'restore() resolved before the state was in place. Let it await all of its work'
        : 'the restored state differs. Let snapshot() write, and restore() read, every record and field';
    mustEqual(expected, actual, what);
    return copy;
  }

  return {
    'restores a snapshot from chunks of any size': async () => {
      const machine = await samples.applied(3);
      const expected = await samples.answers(machine);
      const bytes = await samples.snapshot(machine);
      await mustRestore(bytes, expected);
      for (const size of [1, 7]) {
        const what = `${chunkEndAdvice}. With chunks of ${size} bytes`;
        const copy = await samples.restored(bytes, size).catch((cause: unknown) => {
          if (cause instanceof EarlyRestore) throw cause;
          throw new Error(`${what}: ${RaftError.from(cause).message}`, { cause });
        });
        mustEqual(expected, await samples.answers(copy), what);
      }
    },

    'captures the state at the call, even if commands are applied while the snapshot is read': async () => {
      const machine = await samples.applied(4);
      if (!hasConcurrentSnapshot(machine)) return;
      const expected = await samples.answers(machine);
      const stream = startStream(await machine.snapshot(samples.context(machine)));
      await samples.continue(machine, 5);
      const actual = await samples.answers(await samples.restored(await collect(stream)));
      if (actual === expected) return;
      await mustRestore(await samples.snapshot(await samples.applied(4)), expected);
      const next =
        'Capture the state before the first await or yield, and do not change captured records. A class without lastApplied can also leave out concurrentSnapshot';
      mustEqual(expected, actual, `later commands show in the snapshot. ${next}`);
    },

    'captures the state at the call, even if the first step of the stream is slow': async () => {
      const captured = (machine: Machine, meanwhile: () => Promise<void>): Promise<string | undefined> =>
        unlessDisturbed(async () => {
          const stream = await startSlowly(await machine.snapshot(samples.context(machine)), meanwhile);
          return samples.answers(await samples.restored(await collect(stream)));
        });
      const machine = await samples.applied(4);
      if (!hasConcurrentSnapshot(machine)) return;
      const expected = await samples.answers(machine);
      const actual = await captured(machine, async () => void (await samples.continue(machine, 5)));
      if (actual === undefined || actual === expected) return;
      // The commands are the cause only if the delay alone does no harm.
      if ((await captured(await samples.applied(4), () => sleep(maxDelayMs))) !== expected) return;
      const what = 'the stream captures after an await. Capture in an async snapshot(), and then return the stream';
      mustEqual(expected, actual, what);
    },

    'discards its previous state on restore': async () => {
      // A full state often has every key, and would hide what is left of the previous state.
      for (const count of [0, commandsPerCase]) {
        const machine = await samples.applied(6, count);
        const expected = await samples.answers(machine);
        const bytes = await samples.snapshot(machine);
        const fresh = await mustRestore(bytes, expected);
        const used = await samples.restored(bytes, bytes.length + 1, await samples.applied(7));
        mustEqual(expected, await samples.answers(used), mergeAdvice);
        mustEqual(await samples.continue(fresh, 9), await samples.continue(used, 9), mergeAdvice);
      }
    },

    'continues after a restore as if it had applied every command itself': async () => {
      const what = 'a restored instance behaves differently. Let the snapshot hold every field that apply() uses';
      const machine = await samples.applied(8);
      const copy = await samples.restored(await samples.snapshot(machine));
      mustEqual(await samples.continue(machine, 9), await samples.continue(copy, 9), what);
      mustEqual(await samples.answers(machine), await samples.answers(copy), what);
    },

    'gives equal digests for equal states, if it has digest()': async () => {
      const machine = await samples.applied(11);
      mustEqual(digestOf(machine), digestOf(await samples.applied(11)), 'digest() differs after the same commands');
      const bytes = await samples.snapshot(machine);
      const copy = await samples.restored(bytes);
      const next = 'Let it depend only on the state, and keep it up to date in restore() and at every change';
      mustEqual(digestOf(machine), digestOf(copy), `digest() differs after a restore. ${next}`);
      const used = await samples.restored(bytes, bytes.length + 1, await samples.applied(7));
      mustEqual(digestOf(machine), digestOf(used), `${mergeAdvice}. The digest`);
    },
  };
}
