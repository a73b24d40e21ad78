import type { ApplyOptions } from '@raft/core';
import { mayBeTooOld } from '@raft/kv/internal';
import { type QueueApi, tooOld } from '../queue/api.js';
import type { Claim, ClaimOptions, Consumer, Finish, FinishResult } from '../queue/consumer.js';
import { Waiter } from '../queue/waiter.js';
import { Version2Consumer } from './queue-version-2.js';

/** Uses the consumer of application version 2 while the cluster has that version, and the current one afterwards. */
export class UpgradingConsumer implements Consumer {
  readonly #api: QueueApi;
  readonly #current: Consumer;
  readonly #version2: Consumer;
  /** The consumer that made the latest claim. `wait` must use the same one. */
  #active: Consumer;

  constructor(api: QueueApi, ttlMs: number) {
    this.#api = api;
    this.#current = new Waiter(api, ttlMs);
    this.#version2 = new Version2Consumer(api, ttlMs);
    this.#active = this.#current;
  }

  get isAsleep(): boolean {
    return this.#active.isAsleep;
  }

  get maxEndings(): number {
    return this.#active.maxEndings;
  }

  async claim(count: number, signal: AbortSignal, options?: ClaimOptions): Promise<Claim | null> {
    const api = this.#api;
    this.#active = !api.isUpgraded && (await api.isVersion2(signal)) ? this.#version2 : this.#current;
    try {
      return await this.#active.claim(count, signal, options);
    } catch (error) {
      // A new cluster starts at application version 1, and may have upgraded itself only to 2 since the check above.
      // Return no job, so that the next claim uses the consumer for version 2.
      if (this.#active === this.#current && mayBeTooOld(error) && (await api.isVersion2(signal))) return null;
      throw error;
    }
  }

  async finish(finish: Finish, options?: ApplyOptions): Promise<FinishResult> {
    if (!this.#api.isUpgraded) {
      const what = finish.conditions === undefined ? 'the result of a job' : 'job.transact';
      if (!('value' in finish.ending) && finish.conditions === undefined) return this.#version2.finish(finish, options);
      if (await this.#api.isVersion2(options?.signal)) throw tooOld(what, 3);
    }
    return this.#current.finish(finish, options);
  }

  wait(signal: AbortSignal): Promise<void> {
    return this.#active.wait(signal);
  }

  leave(): Promise<void> {
    return this.#current.leave();
  }
}
