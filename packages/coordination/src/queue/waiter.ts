import type { Holdings } from '@raft/core';
import type { KvQueueResult } from '@raft/kv';
import { thisProcess } from '../keys.js';
import { nextEvent } from '../waiting.js';
import type { Channel } from './channel.js';

/** A waiter that cannot leave in this time stays in the line, where it delays one job a little. */
export const leaveWithinMs = 1_000;
const leavesPerCommand = 200;

/**
 * One place in the line of a queue's idle workers. A claim that gets too few jobs takes the place, and the state machine wakes the waiter
 * by changing its key. An idle waiter writes nothing.
 */
export class Waiter {
  /** The state machine names it at its first claim. */
  #name: string | undefined;
  /** The log index of the latest command that placed or removed it, and of the latest wake-up that it knows. */
  #index = 0;
  #wokenAt = 0;
  #isInLine = false;

  constructor(private readonly channel: Channel) {}

  /** A claim would get nothing. */
  get isAsleep(): boolean {
    return this.#isInLine && this.#wokenAt < this.#index;
  }

  claim(count: number, ttlMs: number): object {
    return this.channel.step({ action: 'claim', count, ttlMs, worker: thisProcess(), waiter: this.#name });
  }

  /** A step that takes the place along with another command, which saves a claim that would get nothing. */
  wait(count: number): object | undefined {
    return this.#name === undefined ? undefined : this.channel.step({ action: 'wait', waiter: this.#name, count });
  }

  /** Takes note of the result of either step. */
  answered({ waiter = this.#name, woken }: KvQueueResult, index: number, isInLine: boolean): void {
    if (index < this.#index) return;
    this.#name = waiter;
    this.#index = index;
    this.#isInLine = isInLine;
    if (woken === true) this.#wokenAt = index;
  }

  /** Resolves when it is time to claim. */
  async woken(signal: AbortSignal): Promise<void> {
    const { kv, prefix } = this.channel;
    try {
      while (this.isAsleep) {
        await nextEvent(kv, { key: `${prefix}waiters/${this.#name}`, from: this.#index, signal }, (event) => {
          const isWake = event.type === 'delete' || (event.value as { woken?: number } | null)?.woken !== undefined;
          if (isWake) this.#wokenAt = Math.max(this.#wokenAt, event.version);
          return isWake;
        });
      }
    } catch (error) {
      // It may have missed its wake-up, as after a restore.
      this.#wokenAt = this.#index;
      throw error;
    }
  }

  /** Never throws. If it was woken, another waiter is woken instead. */
  async leave(): Promise<void> {
    if (!this.#isInLine || this.channel.kv.holdings.hasEnded) return;
    this.#isInLine = false;
    await leaveTogether(this.channel, this.wait(0)!);
  }
}

/** The command that is being collected, for each node or connection and each of its namespaces. */
const leaving = new WeakMap<Holdings, Map<string, { readonly then: object[]; readonly sent: Promise<unknown> }>>();

/** Waiters that leave at the same time, as when they share a signal, share one log entry. */
function leaveTogether(channel: Channel, step: object): Promise<unknown> {
  const { holdings, clock, prefix } = channel.kv;
  if (!leaving.has(holdings)) leaving.set(holdings, new Map());
  const batches = leaving.get(holdings)!;
  let batch = batches.get(prefix);
  if (batch === undefined || batch.then.length === leavesPerCommand) {
    const then: object[] = [];
    const sent = new Promise<void>((resolve) => clock.defer(resolve)).then(() => {
      if (batches.get(prefix)?.then === then) batches.delete(prefix);
      return channel.send('take', { then }, { timeoutMs: leaveWithinMs }).catch(() => {});
    });
    batch = { then, sent };
    batches.set(prefix, batch);
  }
  batch.then.push(step);
  return batch.sent;
}
