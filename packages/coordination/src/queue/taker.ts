import type { Holding } from '@raft/base/internal';
import { persist, Scope, unlessStopped, type WaitOptions } from '../waiting.js';
import type { QueueApi } from './api.js';
import { type Claim, leastClaimTimeoutMs, leaveWithinMs } from './claim.js';
import type { Consumer } from './consumer.js';
import { Delivery, type DeliveryOwner, type DeliverySettings } from './delivery.js';
import { reporterOf } from './reporter.js';
import type { Job } from './types.js';

/**
 * How long a consumer stays among the idle workers after an acknowledgement, in case `take` is called again. It is
 * shorter than the time that the map gives a woken worker to claim.
 */
const keepPlaceMs = 250;

interface Taken<T> {
  readonly job: Job<T>;
  readonly holding: Holding;
  giveBack(): Promise<unknown>;
}

/**
 * Implements `take` and `jobs`. A consumer that had to wait will probably wait again, so its acknowledgement also
 * registers it as idle. A job then costs three log entries: the push, the claim and the acknowledgement. A `jobs` loop
 * always registers, so that the queue's status counts it between two jobs.
 */
export class Taker<T> {
  /**
   * The consumers that stay registered as idle until the next `take`. Each maps to a function that takes it out of this
   * table and cancels its timeout.
   */
  readonly #parked = new Map<Consumer, () => void>();
  /**
   * The deliveries that a stop waits for, earliest first. Maps each one's cleanup function to the expiry of its claim.
   */
  readonly #held = new Map<() => void, number>();
  readonly #report: (error: unknown, job: Job<T>) => void;
  #hasWaited = false;
  readonly #api: QueueApi;
  readonly #settings: DeliverySettings;
  readonly #newConsumer: () => Consumer;

  constructor(api: QueueApi, settings: DeliverySettings, newConsumer: () => Consumer) {
    this.#api = api;
    this.#settings = settings;
    this.#newConsumer = newConsumer;
    this.#report = reporterOf(api.name);
  }

  async take(options: WaitOptions): Promise<Job<T>> {
    using _taking = this.#api.kv.holdings.task();
    const [consumer = this.#newConsumer()] = this.#parked.keys();
    this.#parked.get(consumer)?.();
    const { job } = await this.#next(
      consumer,
      options,
      () => this.#hasWaited,
      (placed) => this.#park(placed),
    );
    // The consumer has its job, and is no longer registered as idle. But after a long wait it may still share the
    // lease that shows this process to be alive, and `leave` gives that up.
    void consumer.leave();
    return job;
  }

  async *jobs(options: WaitOptions): AsyncGenerator<Job<T>, void> {
    const { kv } = this.#api;
    using _looping = kv.holdings.task();
    const consumer = this.#newConsumer();
    let isOpen = true;
    let isInBody = false;
    const waitsAgain = (): boolean => isInBody && options.signal?.aborted !== true;
    try {
      for (;;) {
        const taken = await unlessStopped(
          kv,
          this.#next(consumer, options, waitsAgain, () => isOpen || consumer.leave()),
        );
        if (taken === null) return;
        using _running = kv.holdings.task(taken.holding);
        isInBody = true;
        yield taken.job;
        isInBody = false;
      }
    } finally {
      [isOpen, isInBody] = [false, false];
      await consumer.leave();
    }
  }

  #next(
    consumer: Consumer,
    options: WaitOptions,
    waitsAgain: () => boolean,
    placed: (consumer: Consumer) => unknown,
  ): Promise<Taken<T>> {
    const { kv, name } = this.#api;
    const deliver = (claim: Claim): Taken<T> => {
      let isFirstEnd = true;
      const wants: DeliveryOwner['wants'] = () => {
        const waits = isFirstEnd && waitsAgain() && !kv.holdings.stopping.aborted;
        isFirstEnd = false;
        return waits ? 1 : 0;
      };
      return this.#deliver(consumer, claim, wants, placed);
    };
    return persist(kv, options, `no job came from the queue '${name}'`, async (signal) => {
      for (;;) {
        const claim = await this.#claim(consumer, signal);
        this.#hasWaited ||= claim === null;
        if (claim !== null) return deliver(claim);
        signal.throwIfAborted();
      }
    }).catch(async (error: unknown) => {
      await consumer.leave();
      throw error;
    });
  }

  async #claim(consumer: Consumer, signal: AbortSignal): Promise<Claim | null> {
    const { clock } = this.#api.kv;
    await consumer.wait(signal);
    signal.throwIfAborted();
    const sent = consumer.claim(1);
    // Aborting a sent claim would hide its job until the claim expires. So wait briefly, and release a job that arrives
    // later.
    using scope = new Scope(signal);
    const { promise: gaveUp, cancel } = afterAbort(scope.signal, (fire) => clock.setTimer(fire, leaveWithinMs));
    const claim = await Promise.race([sent, gaveUp]).finally(cancel);
    if (claim !== undefined) return claim;
    const undo = (late: Claim | null): Promise<unknown> =>
      late === null ? consumer.leave() : this.#deliver(consumer, late).giveBack();
    sent.then(undo).catch(() => {});
    throw signal.reason;
  }

  #deliver(
    consumer: Consumer,
    claim: Claim,
    wants: DeliveryOwner['wants'] = () => 0,
    placed?: (consumer: Consumer) => unknown,
  ): Taken<T> {
    const { holdings, clock } = this.#api.kv;
    const held = this.#held;
    this.#forgetExpired();
    const holding: Holding = {
      interrupt: () => {
        this.#forgetExpired();
        // Register the `excuse` command, which tells the map about the shutdown, with `holdings`. A stop then waits for
        // the command even when it does not wait for the job.
        const excused = delivery.excuse();
        void excused.then(holdings.add({ interrupt() {}, isUnused: () => true, release: () => excused, abandon() {} }));
      },
      release: (timeoutMs) => delivery.end(delivery.shutdownStep('release'), { timeoutMs }),
      abandon() {},
    };
    const forget = (): void => {
      held.delete(forget);
      remove();
    };
    const extended = (): void => {
      held.delete(forget);
      held.set(forget, clock.now() + this.#settings.ackWithinMs);
    };
    const ended = (isInLine: boolean): void => {
      forget();
      if (isInLine) placed?.(consumer);
    };
    const source = { api: this.#api, consumer, settings: this.#settings };
    const report = (error: unknown): void => this.#report(error, delivery.job);
    const owner = { wants, ended, extended, report, expiresAt: () => held.get(forget) ?? 0 };
    const delivery: Delivery<T> = new Delivery(source, claim.jobs[0]!, claim.token, owner);
    const remove = holdings.add(holding);
    extended();
    const giveBack = () => delivery.end(delivery.giveBackStep(), { timeoutMs: leastClaimTimeoutMs });
    return { job: delivery.job, holding, giveBack };
  }

  /** Drops deliveries whose claims have expired, so that they neither leak memory nor delay a stop. */
  #forgetExpired(): void {
    for (const [forget, until] of this.#held) {
      if (until > this.#api.kv.clock.now()) break;
      forget();
    }
  }

  #park(consumer: Consumer): void {
    const { holdings, clock } = this.#api.kv;
    let forget = (): void => {};
    const unpark = (): void => {
      timer.cancel();
      this.#parked.delete(consumer);
    };
    const leave = (): void => {
      unpark();
      void consumer.leave().then(() => forget());
    };
    const timer = clock.setTimer(leave, keepPlaceMs);
    this.#parked.set(consumer, () => {
      unpark();
      forget();
    });
    forget = holdings.add({ interrupt: leave, release: async () => {}, abandon: unpark });
  }
}

/** Calls `start` to set a timer when `signal` aborts. The returned promise resolves when that timer fires. */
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
