import type { StateMachine } from '@raft/core';
import { answersOf } from './answers.js';
import { pieces, restore } from './restore.js';
import type { Cases } from './samples.js';
import { collect, mustEqual, outcome, resultOf } from './steps.js';
import { contextOf, type StateMachineSubject } from './subject.js';

/** As in a real log, `apply` does not see every index. */
const indexStep = 3;

/** A persistent state machine that is restarted, and what an undisturbed one did with the same entries. */
class Restarts<C, R, Q, A> {
  machine: StateMachine<C, R, Q, A>;
  /** The highest index that the state machine has been given. */
  private index = 0;
  private readonly results: string[] = [];
  /** By the number of commands applied. */
  private readonly states: string[] = [];

  constructor(
    private readonly subject: StateMachineSubject<C, R, Q, A>,
    private readonly commands: readonly C[],
  ) {
    this.machine = subject.create();
    if (this.machine.lastApplied === undefined) throw new Error('reopen needs a state machine with lastApplied');
  }

  async prepare(): Promise<this> {
    const undisturbed = this.subject.create();
    this.states.push(await answersOf(undisturbed, this.subject));
    for (const [i, command] of this.commands.entries()) {
      this.results.push(await outcome(undisturbed, command, (i + 1) * indexStep));
      this.states.push(await answersOf(undisturbed, this.subject));
    }
    return this;
  }

  async applyThrough(last: number): Promise<void> {
    for (const [i, command] of this.commands.entries()) {
      const index = (i + 1) * indexStep;
      if (index > this.index && index <= last) {
        mustEqual(this.results[i]!, await outcome(this.machine, command, index), `the result of entry ${index}`);
      }
    }
    this.index = last;
  }

  /** Makes a state machine that groups its commits store something, as a node's snapshot would. */
  async commit(): Promise<void> {
    const { machine, index } = this;
    if (machine.persistThrough !== undefined) await machine.persistThrough(index);
    else await collect(await machine.snapshot({ ...contextOf(machine), index }));
  }

  /** Checks that the state is that of its `lastApplied`, which may lag, and returns that index. */
  async restart(): Promise<number> {
    this.machine = await this.subject.reopen!(this.machine);
    const kept = await this.machine.lastApplied!();
    if (!Number.isInteger(kept) || kept < 0 || kept > this.index) {
      throw new Error(`after a restart, lastApplied must be a number from 0 to ${this.index}, and is ${kept}`);
    }
    await this.mustBeAt(kept, `after a restart, lastApplied is ${kept}, but the state is not that of this entry`);
    this.index = kept;
    return kept;
  }

  async mustBeAt(index: number, what: string): Promise<void> {
    mustEqual(this.states[Math.floor(index / indexStep)]!, await answersOf(this.machine, this.subject), what);
  }

  async checkResults(): Promise<void> {
    for (let index = indexStep; index <= this.index; index += indexStep) {
      const recalled = await resultOf(async () => {
        const known = await this.machine.resultAt!(index);
        if (known === undefined) throw new Error(`after a restart, resultAt(${index}) has forgotten a recent entry`);
        return known.value;
      });
      mustEqual(this.results[index / indexStep - 1]!, recalled, `resultAt(${index})`);
    }
  }
}

/** The tests of a persistent state machine, by name; none without `reopen`. */
export function persistenceCases<C, R, Q, A>(
  subject: StateMachineSubject<C, R, Q, A>,
  commands: (seed: number) => C[],
): Cases {
  if (subject.reopen === undefined) return {};
  const prepare = (seed: number): Promise<Restarts<C, R, Q, A>> => new Restarts(subject, commands(seed)).prepare();
  return {
    'has the state of its lastApplied after a restart, and continues from there': async () => {
      const run = await prepare(12);
      for (const index of [0, 3, 6, 9, 30, 33, 100, 250, 400, 600]) {
        await run.applyThrough(index);
        if (index === 250) await run.commit();
        await run.restart();
      }
    },
    'knows its results and rejections after a restart, if it has resultAt()': async () => {
      const run = await prepare(13);
      if (run.machine.resultAt === undefined) return;
      await run.applyThrough(300);
      await run.commit();
      await run.applyThrough(600);
      if ((await run.restart()) === 0) {
        throw new Error('reopen has kept no entry, even after a snapshot, so resultAt cannot be checked');
      }
      await run.checkResults();
    },
    'keeps a restored state through a restart': async () => {
      const run = await prepare(14);
      await run.applyThrough(301);
      const context = { ...contextOf(run.machine), index: 301 };
      const bytes = await collect(await run.machine.snapshot(context));
      run.machine = subject.create();
      for (const [i, command] of commands(16).slice(0, 20).entries()) await outcome(run.machine, command, i + 1);
      await restore(run.machine, pieces(bytes, 4_096), context);
      await run.restart();
      await run.mustBeAt(301, 'a restart has lost the restored state');
      await run.applyThrough(600);
      await run.restart();
    },
    'keeps the state and the index that it has persisted, if it has persistThrough()': async () => {
      const run = await prepare(15);
      if (run.machine.persistThrough === undefined) return;
      for (const index of [2, 30, 100, 101, 101, 500]) {
        await run.applyThrough(index);
        const bytes = (await run.machine.persistThrough!(index))?.bytes;
        if (!Number.isFinite(bytes) || bytes < 0) {
          throw new Error('persistThrough must return { bytes }, the size of the state');
        }
        const what = `lastApplied after persistThrough(${index})`;
        mustEqual(`${index}`, `${await run.machine.lastApplied!()}`, what);
        mustEqual(`${index}`, `${await run.restart()}`, `${what} and a restart`);
      }
    },
  };
}
