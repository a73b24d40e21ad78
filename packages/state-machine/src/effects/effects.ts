import { crc32 } from 'node:zlib';
import { CommandRejected, type EntryContext, RaftError } from '@raft/base';
import { type BeginMapWrites, type EffectHooks, machineRejections, type TimerFailure } from '@raft/base/internal';
import type { Message } from '../types.js';
import { copyOf } from '../values/copy.js';
import { CommandEffects, type CommandEffectsParts } from './command-effects.js';
import type { StoredEffects, Timer } from './stored.js';
import { type TimerId, TimerQueue } from './timer-queue.js';

/** A wake-up ends after this many timers, or once their steps reach the limits of one command. The next one continues. */
const timersPerWake = 100;
const retryDelayMs = { first: 1_000, most: 60_000 };

/** What `Effects` needs of its state machine. */
export interface EffectsHost {
  readonly commandTypes: readonly string[];
  versionOf(command: Message): number;
  /** Undefined until every member has steps and timers. */
  stored(): Readonly<StoredEffects> | undefined;
  /** Changes the stored effects, and nothing else. */
  change(edit: (stored: StoredEffects) => void): void;
  /** Applies a command. Throws `CommandRejected`. */
  run(command: Message, entry: EntryContext): unknown;
}

/**
 * The steps and timers of one state machine.
 *
 * Invariant: every pending timer names a command of this member's code. `tx.after` and `restored` check that, so members
 * never disagree on whether a timer can run.
 */
export class Effects {
  readonly hooks: EffectHooks = {
    useMap: (begin) => {
      this.#beginWrites = begin;
    },
    onTimerFailure: (report) => {
      this.#report = report;
    },
    effectsHash: () => this.#host.stored()?.effectsHash ?? 0,
    wakesOnlyAfterCommands: true,
  };
  #queue = new TimerQueue();
  #beginWrites: BeginMapWrites | undefined;
  #report: (failure: TimerFailure) => void = () => {};
  /** Set during a wake-up: the sum of the `load` of its steps. */
  #wake: { load: number } | undefined;
  readonly #host: EffectsHost;

  constructor(host: EffectsHost) {
    this.#host = host;
  }

  /** Undefined while a member may run a release that gives a handler no `tx`: all must give it the same arguments. */
  begin(entry: EntryContext, exported: CommandEffectsParts['exported']): CommandEffects | undefined {
    const stored = this.#host.stored();
    if (stored === undefined) return undefined;
    return new CommandEffects({
      // The handler can change its `entry`.
      entry: { ...entry },
      stored,
      exported,
      beginWrites: this.#beginWrites,
      // A timer that sets itself again must let time pass.
      leastDelayMs: this.#wake === undefined ? 0 : 1,
      checkCommand: (name) => this.#checkCommand(name, entry.version),
    });
  }

  /** Call it once the command's state has committed. */
  committed({ timers, writes }: CommandEffects): void {
    if (this.#wake !== undefined) this.#wake.load += writes?.load ?? 0;
    for (const [id, timer] of timers ?? []) {
      if (timer === undefined) this.#queue.delete(id);
      else this.#queue.set(id, timer);
    }
  }

  /** Call it with the effects of a snapshot, to replace the old ones. Throws if this code cannot run a timer. */
  restored(stored: Readonly<StoredEffects> | undefined): void {
    const queue = new TimerQueue();
    const known = new Set(this.#host.commandTypes);
    for (const [id, timer] of stored?.timers ?? []) {
      if (!known.has(timer.command)) throw lacking(timer.command);
      queue.set(id, timer);
    }
    this.#queue = queue;
  }

  /** A leader pauses before a second wake-up for the same time. So timers that a wake-up has left are due at its time. */
  nextWakeTime(): number | undefined {
    const { first } = this.#queue;
    return first && Math.max(first.at, this.#host.stored()?.wokenAt ?? 0);
  }

  wake(entry: EntryContext): void {
    const wake = { load: 0 };
    this.#wake = wake;
    try {
      for (let count = 0; count < timersPerWake && wake.load < 1; count++) {
        const { first } = this.#queue;
        if (first === undefined || first.at > entry.clusterTime) return;
        this.#run(first.id, entry);
      }
    } finally {
      this.#wake = undefined;
    }
  }

  #run(id: TimerId, entry: EntryContext): void {
    const timer = this.#host.stored()!.timers!.get(id)!;
    this.#queue.delete(id);
    this.#host.change((stored) => {
      stored.timers!.delete(id);
      stored.wokenAt = entry.clusterTime;
    });
    try {
      // The handler may change its payload, which a retry or a snapshot in progress still needs.
      this.#host.run({ type: timer.command, payload: copyOf(timer.payload) }, { ...entry });
    } catch (error) {
      if (!(error instanceof CommandRejected)) throw error;
      this.#failed(id, timer, error, entry);
    }
  }

  #failed(id: TimerId, timer: Timer, error: CommandRejected, { index, clusterTime }: EntryContext): void {
    const { first, most } = retryDelayMs;
    const retryInMs = isTemporary(error) ? Math.min(most, first * 2 ** timer.retries) : undefined;
    const again = retryInMs && { ...timer, at: clusterTime + retryInMs, retries: timer.retries + 1 };
    this.#host.change((stored) => {
      stored.effectsHash = crc32(`failed ${timer.order}`, stored.effectsHash);
      if (again) stored.timers!.set(id, again);
    });
    if (again) this.#queue.set(id, again);
    this.#report({ command: timer.command, key: typeof id === 'string' ? id : undefined, index, error, retryInMs });
  }

  #checkCommand(name: unknown, version: number): void {
    const { commandTypes } = this.#host;
    if (typeof name !== 'string' || !commandTypes.includes(name)) {
      const given = typeof name === 'string' ? `, not '${name.slice(0, 100)}'` : '';
      throw new TypeError(`tx.after takes the name of a command second${given}: one of ${commandTypes.join(', ')}`);
    }
    const needed = this.#host.versionOf({ type: name });
    if (needed <= version) return;
    const message = `the command '${name}' of a timer needs version ${needed}, and the cluster is at ${version}`;
    throw new CommandRejected(message, { code: machineRejections.notDeployed });
  }
}

/** Whether the map is full, or not upgraded yet. A caller would try again later, and a timer has none. */
function isTemporary({ reason }: CommandRejected): boolean {
  const { code, ofMap } = Object(reason);
  return code === machineRejections.stepRejected
    ? ofMap?.code === 'QUOTA_EXCEEDED'
    : code === machineRejections.notDeployed;
}

function lacking(command: string): RaftError {
  const message = `a pending timer has the command '${command}', which this node's code lacks. Its data are intact; deploy code that has the command, and start it again. Remove a command only once all its timers have run or were cancelled`;
  return new RaftError('RAFT_UNSUPPORTED_VERSION', message, { details: { command } });
}

/** For a handler that has failed because it got no `tx`, a rejection that says so. Otherwise `error`. */
export function explainedWithoutTx(error: unknown, handler: { readonly length: number }): unknown {
  if (!(error instanceof TypeError) || handler.length < 4) return error;
  const message = "a command's tx needs a newer release of @raft/state-machine than some member has";
  return new CommandRejected(message, { code: machineRejections.notDeployed }, { cause: error });
}
