import { crc32 } from 'node:zlib';
import type { BeginMapWrites, MapWrites } from '@raft/base/internal';
import type { EntryContext } from '@raft/core';
import type { CommandTransaction } from '../types.js';
import { copy } from '../values/copy.js';
import type { StoredEffects, Timer } from './stored.js';
import { checkDelay, checkKey, keyIn } from './timer-arguments.js';
import type { TimerId } from './timer-queue.js';

export interface CommandEffectsParts {
  readonly entry: EntryContext;
  readonly stored: Readonly<StoredEffects>;
  readonly beginWrites: BeginMapWrites | undefined;
  readonly leastDelayMs: number;
  /** Throws unless a timer may run this command. */
  checkCommand(name: unknown): void;
  /** A checked copy of a value of the handler, without its drafts. */
  exported(value: unknown, name: string): unknown;
}

/** Provides the `tx` of one command, and collects what the handler asks of it. It changes nothing by itself. */
export class CommandEffects implements Disposable {
  /** Its methods work without `this`, so that a handler can destructure them. */
  readonly tx: Record<keyof CommandTransaction, (...args: unknown[]) => void> = {
    add: (step) => this.#writesFor('add').add(this.#parts.exported(step, 'step')),
    require: (condition) => this.#writesFor('require').require(this.#parts.exported(condition, 'condition')),
    after: (ms, name, payload, options) => this.#after(ms, name, payload, options),
    cancel: (key) => {
      this.#checkOpen('cancel');
      checkKey(key);
      this.#changeTimer(key, undefined);
    },
  };
  writes: MapWrites | undefined;
  /** The last word on each timer; undefined cancels it. */
  timers: Map<TimerId, Timer | undefined> | undefined;
  #timersMade: number;
  #isOpen = true;
  readonly #parts: CommandEffectsParts;

  constructor(parts: CommandEffectsParts) {
    this.#parts = parts;
    this.#timersMade = parts.stored.timersMade ?? 0;
  }

  /** Call it when the handler has returned. Records the timers and the steps' hash in the transaction's draft. */
  writeTo(transaction: { readonly library: StoredEffects | undefined }): void {
    // A getter of the result must not add anything that is not recorded.
    this.#isOpen = false;
    if (this.writes === undefined && this.timers === undefined) return;
    const stored = transaction.library!;
    const checksum = this.writes?.checksum ?? 0;
    if (checksum !== 0) stored.effectsHash = crc32(`steps ${checksum}`, stored.effectsHash);
    if (this.timers === undefined) return;
    stored.timersMade = this.#timersMade;
    stored.timers ??= new Map();
    const { timers } = stored;
    for (const [id, timer] of this.timers) {
      if (timer === undefined) timers.delete(id);
      else timers.set(id, timer);
    }
  }

  [Symbol.dispose](): void {
    this.#isOpen = false;
  }

  #after(ms: unknown, name: unknown, given: unknown, options: unknown): void {
    const { entry, leastDelayMs, checkCommand, exported } = this.#parts;
    this.#checkOpen('after');
    checkDelay(ms);
    checkCommand(name);
    const key = keyIn(exported(options, 'options'));
    // The stored effects hold each object in one place, as the state does.
    const payload = copy(exported(given, 'payload'));
    const at = entry.clusterTime + Math.max(leastDelayMs, ms);
    const order = this.#timersMade++;
    this.#changeTimer(key ?? order, { at, order, command: name as string, payload, retries: 0 });
  }

  #changeTimer(id: TimerId, timer: Timer | undefined): void {
    this.timers ??= new Map();
    this.timers.set(id, timer);
  }

  #writesFor(method: string): MapWrites {
    const { beginWrites, entry } = this.#parts;
    this.#checkOpen(method);
    if (beginWrites === undefined) {
      const next =
        'give the definition in the option machines of joinCluster, or test it with that of createTestCluster';
      throw new TypeError(`tx.${method} needs the map, and this state machine runs without one: ${next}`);
    }
    this.writes ??= beginWrites(entry);
    return this.writes;
  }

  #checkOpen(method: string): void {
    if (this.#isOpen) return;
    throw new TypeError(
      `tx.${method} was called after its command had ended; use the tx that the running handler gets`,
    );
  }
}
