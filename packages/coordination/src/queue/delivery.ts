import { inspect } from 'node:util';
import type { ApplyOptions } from '@raft/core';
import { type KvClaimedJob, plainValue } from '@raft/kv';
import type { QueueTxnStep } from '@raft/kv/internal';
import { checkInteger, invalid } from '../options.js';
import type { Consumer, Ending } from './consumer.js';
import { perWrite, sizeOf } from './push.js';
import { rules } from './rules.js';
import type { AckOptions, Job, NackOptions } from './types.js';

export interface DeliverySettings {
  readonly ackWithinMs: number;
  readonly keepResultsMs: number;
  /** Whether an acknowledgement without a result leaves a record too. */
  readonly recordsAll: boolean;
}

/** Whoever has taken the job. */
export interface Holder {
  /** For how many jobs the consumer is to wait once the delivery has ended. */
  wants(): number;
  /** The delivery is over. `isInLine` says whether the consumer now waits. */
  ended(isInLine: boolean): void;
  extended(): void;
}

export const maxResultBytes = 256 * 1024;
const maxErrorLength = 2_000;

/** Never throws, whatever was thrown. */
export function errorText(error: unknown): string {
  try {
    return (typeof error === 'string' ? error : inspect(error, { depth: 2 })).slice(0, maxErrorLength);
  } catch {
    return 'an error that cannot be shown';
  }
}

/** One delivery of a job, for its worker. */
export class Delivery<T> {
  readonly job: Job<T>;
  readonly #ids: { readonly id: string; readonly token: number };

  constructor(
    private readonly consumer: Consumer,
    claimed: KvClaimedJob,
    token: number,
    private readonly settings: DeliverySettings,
    private readonly holder: Holder,
  ) {
    this.#ids = { id: claimed.id, token };
    this.job = {
      ...(claimed as KvClaimedJob<T>),
      ack: async (options, surplus?: unknown) => this.#ack(rules.ack.check(options, surplus) ?? {}),
      nack: async (options, surplus?: unknown) => this.#nack(rules.nack.check(options, surplus) ?? {}),
      extend: async (options, surplus?: unknown) => this.#extend(rules.extend.check(options, surplus)),
    };
  }

  /** Throws for a result that cannot be kept. */
  ackStep(result: unknown): Ending & { readonly action: 'ack' } {
    const { keepResultsMs: keepMs, recordsAll } = this.settings;
    const step = { action: 'ack', ...this.#ids } as const;
    if (keepMs === 0 || (result === undefined && !recordsAll)) return step;
    if (result === undefined) return { ...step, keepMs };
    const value = plainValue(result, 'result');
    if (sizeOf(value) <= maxResultBytes) return { ...step, keepMs, value };
    throw invalid(`a result may have at most ${maxResultBytes} bytes: store it elsewhere, and give its address`);
  }

  requeueStep(action: 'fail' | 'nack' | 'release', error?: unknown, delayMs?: number): Ending {
    const hasError = error !== undefined || action === 'fail';
    return {
      action,
      ...this.#ids,
      ...(hasError && { error: errorText(error) }),
      ...(delayMs !== undefined && { delayMs }),
    };
  }

  /** Sends one step by itself, with the steps that depend on it. Returns whether the delivery was valid. */
  async send(step: Ending, options?: ApplyOptions, steps: readonly QueueTxnStep[] = []): Promise<boolean> {
    const isEnd = step.action !== 'extend';
    const finish = { ending: step, attempt: this.job.attempt, steps, wants: isEnd ? this.holder.wants() : 0 };
    const { isValid, isInLine } = await this.consumer.finish(finish, options);
    if (isEnd) this.holder.ended(isInLine);
    return isValid;
  }

  #ack({ then, result, ...options }: AckOptions): Promise<boolean> {
    const most = perWrite.steps - 3;
    if ((then?.length ?? 0) > most) throw rules.ack.error(`takes at most ${most} steps`);
    return this.send(this.ackStep(result), options, then ?? []);
  }

  #nack({ delayMs, error, ...options }: NackOptions): Promise<boolean> {
    if (delayMs !== undefined) checkInteger('delayMs', delayMs, 0);
    return this.send(this.requeueStep('nack', error ?? undefined, delayMs), options);
  }

  async #extend(options: ApplyOptions | undefined): Promise<boolean> {
    const isValid = await this.send({ action: 'extend', ...this.#ids, ttlMs: this.settings.ackWithinMs }, options);
    if (isValid) this.holder.extended();
    return isValid;
  }
}
