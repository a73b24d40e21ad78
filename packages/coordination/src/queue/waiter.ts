import type { ApplyOptions } from '@raft/core';
import type { Holdings } from '@raft/core/internal';
import { fromWire, type KvQueueResult } from '@raft/kv';
import { type QueueStep, writeInParts } from '@raft/kv/internal';
import { thisProcess } from '../keys.js';
import { nextEvent } from '../waiting.js';
import type { QueueApi } from './api.js';
import {
  type Claim,
  type Consumer,
  type Ending,
  type Finish,
  type FinishResult,
  leastClaimTimeoutMs,
  leaveWithinMs,
} from './consumer.js';
import { perWrite } from './push.js';

const leavesPerCommand = 200;

/**
 * The consumer from application version 3 on, where the state machine assigns the jobs. A claim that gets too few takes a
 * place in the line of idle workers, and the state machine wakes the waiter by changing its key. It writes nothing meanwhile.
 */
export class Waiter implements Consumer {
  readonly maxEndings: number = perWrite.steps - 1;
  readonly #api: QueueApi;
  readonly #ttlMs: number;
  /** The state machine names it at its first claim. */
  #name: string | undefined;
  /** The log index of the latest command that placed or removed it, and of the latest wake-up that it knows. */
  #index = 0;
  #wokenAt = 0;
  #isInLine = false;

  constructor(api: QueueApi, ttlMs: number) {
    this.#api = api;
    this.#ttlMs = ttlMs;
  }

  get isAsleep(): boolean {
    return this.#isInLine && this.#wokenAt < this.#index;
  }

  async claim(count: number, _signal: AbortSignal, endings: readonly Ending[] = []): Promise<Claim | null> {
    const api = this.#api;
    const claim = { action: 'claim', count, ttlMs: this.#ttlMs, worker: thisProcess(), waiter: this.#name } as const;
    const then = (count > 0 ? [...endings, claim] : endings).map((action) => api.step(action));
    const sentAt = api.kv.clock.now();
    const { results, index } = await api.send('taking a job', { then }, { timeoutMs: leastClaimTimeoutMs });
    if (count === 0) return null;
    const result = results.at(-1)!;
    const { jobs = [], lease = '' } = result;
    this.#answered(result, index, jobs.length < count);
    return jobs.length === 0 ? null : { jobs: jobs.map(fromWire), token: index, lease, sentAt };
  }

  async finish({ ending, steps, wants }: Finish, options?: ApplyOptions): Promise<FinishResult> {
    const api = this.#api;
    const isInLine = wants > 0 && this.#name !== undefined;
    const last = isInLine ? [this.#waitStep(wants)] : [];
    const guard = steps.length > 0 && { if: [{ queue: api.name, id: ending.id, token: ending.token }], else: last };
    const txn = { ...guard, then: [api.step(ending), ...steps, ...last] };
    const { ok, results, index } = await api.send('the result of a job', txn, options);
    if (isInLine) this.#answered(results.at(-1)!, index, true);
    return { isValid: ok && results[0]!.ok !== false, isInLine };
  }

  #waitStep(count: number): QueueStep {
    return this.#api.step({ action: 'wait', waiter: this.#name!, count });
  }

  /** Records the result of a claim or a wait. */
  #answered({ waiter = this.#name, woken }: KvQueueResult, index: number, isInLine: boolean): void {
    if (index < this.#index) return;
    this.#name = waiter;
    this.#index = index;
    this.#isInLine = isInLine;
    if (woken === true) this.#wokenAt = index;
  }

  async wait(signal: AbortSignal): Promise<void> {
    const { kv, prefix } = this.#api;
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

  async leave(): Promise<void> {
    if (!this.#isInLine || this.#api.kv.holdings.hasEnded) return;
    this.#isInLine = false;
    await leaveTogether(this.#api, this.#waitStep(0));
  }
}

/** The command that is being collected, for each node or connection and each of its namespaces. */
const leaving = new WeakMap<Holdings, Map<string, { readonly then: QueueStep[]; readonly sent: Promise<unknown> }>>();

/** Waiters that leave at the same time, as when they share a signal, share one log entry. */
function leaveTogether(api: QueueApi, step: QueueStep): Promise<unknown> {
  const { holdings, clock, prefix } = api.kv;
  if (!leaving.has(holdings)) leaving.set(holdings, new Map());
  const batches = leaving.get(holdings)!;
  let batch = batches.get(prefix);
  if (batch === undefined || batch.then.length === leavesPerCommand) {
    const then: QueueStep[] = [];
    const sent = new Promise<void>((resolve) => clock.defer(resolve)).then(() => {
      if (batches.get(prefix)?.then === then) batches.delete(prefix);
      return writeInParts(then, (part) => api.send('take', { then: part }, { timeoutMs: leaveWithinMs })).catch(
        () => {},
      );
    });
    batch = { then, sent };
    batches.set(prefix, batch);
  }
  batch.then.push(step);
  return batch.sent;
}
