import type { Holding } from '@raft/core';
import { Version2Claims } from '../compat/queue-version-2.js';
import { persist, Scope, unlessStopped, type WaitOptions } from '../waiting.js';
import { type Channel, mayBeTooOld } from './channel.js';
import { type Claim, claimOf, Delivery, type DeliverySettings, type Holder } from './delivery.js';
import type { Job } from './types.js';
import { leaveWithinMs, Waiter } from './waiter.js';

/** For how long a place in the line is kept for the next `take`. It is less than the time that a woken waiter has to answer. */
const keepPlaceMs = 250;
/** A claim is sent again for at least this long, since giving up on one that was applied would cost its job an attempt. */
export const leastClaimTimeoutMs = 30_000;

interface Taken<T> {
  readonly job: Job<T>;
  readonly holding: Holding;
}

/**
 * `take` and `jobs`. A worker that has had to wait will probably wait again, so the end of its delivery also puts it into the line. That
 * makes three log entries per job: the push, the claim and the acknowledgement.
 */
export class Taker<T> {
  readonly #version2: Version2Claims;
  /** The waiters that are in the line for a `take` to come, with the function that hands each over. */
  readonly #parked = new Map<Waiter, () => void>();
  /** The deliveries that a stop gives back: the function that forgets each, and when its claim ends. Earliest first. */
  readonly #held = new Map<() => void, number>();
  #hasWaited = false;

  constructor(
    private readonly channel: Channel,
    private readonly settings: DeliverySettings,
  ) {
    this.#version2 = new Version2Claims(channel, settings.ackWithinMs);
  }

  async take(options: WaitOptions): Promise<Job<T>> {
    using _taking = this.channel.kv.holdings.task();
    const [waiter = new Waiter(this.channel)] = this.#parked.keys();
    this.#parked.get(waiter)?.();
    try {
      return (
        await this.#next(
          waiter,
          options,
          () => true,
          (placed) => this.#park(placed),
        )
      ).job;
    } catch (error) {
      await waiter.leave();
      throw error;
    }
  }

  async *jobs(options: WaitOptions): AsyncGenerator<Job<T>, void> {
    const { kv } = this.channel;
    using _looping = kv.holdings.task();
    const waiter = new Waiter(this.channel);
    let [isOpen, isInBody] = [true, false];
    const waitsAgain = (): boolean => isInBody && options.signal?.aborted !== true;
    try {
      for (;;) {
        const taken = await unlessStopped(
          kv,
          this.#next(waiter, options, waitsAgain, () => isOpen || waiter.leave()),
        );
        if (taken === null) return;
        using _running = kv.holdings.task(taken.holding);
        isInBody = true;
        yield taken.job;
        isInBody = false;
      }
    } finally {
      [isOpen, isInBody] = [false, false];
      await waiter.leave();
    }
  }

  #next(
    waiter: Waiter,
    options: WaitOptions,
    waitsAgain: () => boolean,
    placed: (waiter: Waiter) => unknown,
  ): Promise<Taken<T>> {
    const { kv, name } = this.channel;
    const deliver = (claim: Claim): Taken<T> => {
      let isFirstEnd = true;
      const nextWait: Holder['nextWait'] = () => {
        const waits = isFirstEnd && this.#hasWaited && waitsAgain() && !kv.holdings.stopping.aborted;
        isFirstEnd = false;
        return waits ? [waiter, 1] : undefined;
      };
      return this.#deliver(claim, nextWait, placed);
    };
    return persist(kv, options, `no job came from the queue '${name}'`, async (signal) => {
      for (;;) {
        const isVersion2 = await this.channel.isVersion2(signal);
        const claim = await (isVersion2 ? this.#version2.next(signal) : this.#claim(waiter, signal));
        if (claim !== null) return deliver(claim);
        signal.throwIfAborted();
      }
    });
  }

  async #claim(waiter: Waiter, signal: AbortSignal): Promise<Claim | null> {
    const { channel, settings } = this;
    const { clock } = channel.kv;
    await waiter.woken(signal);
    signal.throwIfAborted();
    const [sentAt, timeoutMs] = [clock.now(), leastClaimTimeoutMs];
    const sent = channel.send('take', { then: [waiter.claim(1, settings.ackWithinMs)] }, { timeoutMs }).then(
      ({ results: [result], index }) => {
        const claim = claimOf(result!, index, sentAt);
        const isEmpty = claim.jobs.length === 0;
        waiter.answered(result!, index, isEmpty);
        this.#hasWaited ||= isEmpty;
        return isEmpty ? null : claim;
      },
      async (error: unknown) => {
        if (mayBeTooOld(error) && (await channel.isVersion2(signal))) return null;
        throw error;
      },
    );
    // A claim that was sent is not aborted, because its job would be hidden. If it takes long, its job is given back instead.
    using scope = new Scope(signal);
    const { promise: gaveUp, cancel } = afterAbort(scope.signal, (fire) => clock.setTimer(fire, leaveWithinMs));
    const claim = await Promise.race([sent, gaveUp]).finally(cancel);
    if (claim !== undefined) return claim;
    const undo = (late: Claim | null): Promise<unknown> =>
      late === null ? waiter.leave() : this.#deliver(late).holding.release(timeoutMs);
    sent.then(undo).catch(() => {});
    throw signal.reason;
  }

  #deliver(
    claim: Claim,
    nextWait: Holder['nextWait'] = () => undefined,
    placed?: (waiter: Waiter) => unknown,
  ): Taken<T> {
    const { holdings, clock } = this.channel.kv;
    const held = this.#held;
    // Jobs that were left to time out must not pile up.
    for (const [forget, until] of held) {
      if (until > clock.now()) break;
      forget();
    }
    const holding: Holding = {
      interrupt() {},
      release: (timeoutMs) => delivery.send(delivery.giveBackStep('release'), { timeoutMs }),
      abandon() {},
    };
    const remove = holdings.add(holding);
    const forget = (): void => {
      held.delete(forget);
      remove();
    };
    const extended = (): void => {
      held.delete(forget);
      held.set(forget, clock.now() + this.settings.ackWithinMs);
    };
    const ended = (waiter: Waiter | undefined): void => {
      forget();
      if (waiter !== undefined) placed?.(waiter);
    };
    extended();
    const delivery = new Delivery<T>(this.channel, claim.jobs[0]!, claim.token, this.settings, {
      nextWait,
      ended,
      extended,
    });
    return { job: delivery.job, holding };
  }

  #park(waiter: Waiter): void {
    const { holdings, clock } = this.channel.kv;
    let forget = (): void => {};
    const unpark = (): void => {
      timer.cancel();
      this.#parked.delete(waiter);
    };
    const leave = (): void => {
      unpark();
      void waiter.leave().then(() => forget());
    };
    const timer = clock.setTimer(leave, keepPlaceMs);
    this.#parked.set(waiter, () => {
      unpark();
      forget();
    });
    forget = holdings.add({ interrupt: leave, release: async () => {}, abandon: unpark });
  }
}

/** Resolves when the timer that an abort starts has fired. */
function afterAbort(
  signal: AbortSignal,
  start: (fire: () => void) => { cancel(): void },
): { readonly promise: Promise<undefined>; cancel(): void } {
  let timer: { cancel(): void } | undefined;
  const promise = new Promise<undefined>((resolve) => {
    signal.addEventListener('abort', () => {
      timer = start(() => resolve(undefined));
    });
  });
  return { promise, cancel: () => timer?.cancel() };
}
