import { inspect } from 'node:util';
import type { ApplyOptions } from '@raft/core';
import { fromWire, type KvClaimedJob, type KvQueueAction, type KvQueueResult, type KvTxn, plainValue } from '@raft/kv';
import { version2Txn } from '../compat/queue-version-2.js';
import { checkInteger, invalid } from '../options.js';
import type { Channel, Sent } from './channel.js';
import { perWrite, sizeOf } from './push.js';
import { rules } from './rules.js';
import type { AckOptions, Job, NackOptions } from './types.js';
import type { Waiter } from './waiter.js';

/** The jobs of one claim. `token` identifies their deliveries, and `sentAt` is a time before the lease began. */
export interface Claim {
  readonly jobs: readonly KvClaimedJob[];
  readonly token: number;
  readonly lease: string;
  readonly sentAt: number;
}

/** A step that ends or extends a delivery. */
export type Ending = Extract<KvQueueAction, { readonly token: number }>;

export interface DeliverySettings {
  readonly ackWithinMs: number;
  readonly keepResultsMs: number;
  /** Whether an acknowledgement without a result leaves a record too. */
  readonly recordsAll: boolean;
}

/** Whoever has taken the job. */
export interface Holder {
  /** The waiter, and its number of jobs, that is to take its place in the line together with the end of the delivery. */
  nextWait(): readonly [Waiter, number] | undefined;
  /** The delivery is over. `waiter` is now in the line. */
  ended(waiter: Waiter | undefined): void;
  extended(): void;
}

export const maxResultBytes = 256 * 1024;
const maxErrorLength = 2_000;

export function claimOf({ jobs = [], lease = '' }: KvQueueResult, token: number, sentAt: number): Claim {
  return { jobs: jobs.map(fromWire), token, lease, sentAt };
}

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
    private readonly channel: Channel,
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

  giveBackStep(action: 'fail' | 'nack' | 'release', error?: unknown, delayMs?: number): Ending {
    const hasError = error !== undefined || action === 'fail';
    return {
      action,
      ...this.#ids,
      ...(hasError && { error: errorText(error) }),
      ...(delayMs !== undefined && { delayMs }),
    };
  }

  /** Sends one step by itself, with the steps that depend on it. Returns whether the delivery was valid. */
  async send(step: Ending, options?: ApplyOptions, then: readonly object[] = []): Promise<boolean> {
    const { channel, holder } = this;
    const isEnd = step.action !== 'extend';
    const [waiter, count = 0] = (isEnd && channel.isUpgraded && holder.nextWait()) || [];
    const wait = waiter?.wait(count);
    const last = wait === undefined ? [] : [wait];
    let sent: Sent;
    if (!channel.isUpgraded && !('value' in step)) {
      const txn = version2Txn(channel.prefix, step, this.job.attempt);
      sent = (await channel.kv.txn({ ...txn, then: [...txn.then, ...then] } as KvTxn<never>, options)) as Sent;
    } else {
      const guard = then.length > 0 && { if: [{ queue: channel.name, ...this.#ids }], else: last };
      sent = await channel.send(
        'the result of a job',
        { ...guard, then: [channel.step(step), ...then, ...last] },
        options,
      );
    }
    if (wait !== undefined) waiter!.answered(sent.results.at(-1)!, sent.index, true);
    if (isEnd) holder.ended(wait && waiter);
    return sent.ok && sent.results[0]!.ok !== false;
  }

  #ack({ then, result, ...options }: AckOptions): Promise<boolean> {
    const most = perWrite.steps - 3;
    if ((then?.length ?? 0) > most) throw rules.ack.error(`takes at most ${most} steps`);
    return this.send(this.ackStep(result), options, then ?? []);
  }

  #nack({ delayMs, error, ...options }: NackOptions): Promise<boolean> {
    if (delayMs !== undefined) checkInteger('delayMs', delayMs, 0);
    return this.send(this.giveBackStep('nack', error ?? undefined, delayMs), options);
  }

  async #extend(options: ApplyOptions | undefined): Promise<boolean> {
    const isValid = await this.send({ action: 'extend', ...this.#ids, ttlMs: this.settings.ackWithinMs }, options);
    if (isValid) this.holder.extended();
    return isValid;
  }
}
