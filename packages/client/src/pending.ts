import { type CallOptions, RaftError, TimeoutError, type Timer } from '@raft/base';
import { invalidArgument, onAbort } from '@raft/base/helpers';
import { type Burst, clientClock, RecentErrors, realNow, setTimer } from '@raft/base/internal';
import { Deadline, type Moment, moment } from './deadline.js';
import type { KeepAlive } from './keep-alive.js';
import type { Settings } from './options.js';

/** The time left is sent in such steps, so that calls can share a message, and a timer in the node. */
const timeoutStepMs = 25;

/** A command or query that has not settled. */
export abstract class Call<T = never> {
  isSettled = false;
  /** See `ApplyOptions.urgent`. */
  isUrgent = false;
  /** An earlier attempt of this command may have been applied, or may still be. */
  isInDoubt = false;
  readonly deadline = new Deadline();
  /** The deadline has passed during a stall of this process, and was moved. That happens once. */
  isExtended = false;
  /** Null until it is queued. */
  burst: Burst | null = null;
  stopListening: (() => void) | undefined;
  /** The caller's timeout, rounded up to an integer. */
  timeoutMs = 0;
  /** An upper bound of the size of its message. */
  readonly bytes: number;

  constructor(
    /** The JSON text of the query and its options, or of a command's options. Emptied when the call settles. */
    public text: string,
    readonly resolve: (value: T) => void,
    readonly reject: (error: unknown) => void,
    commandBytes = 0,
  ) {
    this.bytes = commandBytes + Buffer.byteLength(text) + 96;
  }

  /** The time left, rounded up. A deadline that has passed during a stall is yet to be extended. */
  leftMsAt(now: number): number {
    const leftMs = this.deadline.real - now;
    if (leftMs <= 0) return Math.min(this.timeoutMs, afterStallMs);
    return Math.min(this.timeoutMs, Math.ceil(leftMs / timeoutStepMs) * timeoutStepMs);
  }

  /** Whether the deadline has passed, and not during a stall that will extend it. */
  isOverAt(now: number): boolean {
    const lateMs = now - this.deadline.real;
    return lateMs >= 0 && (this.isExtended || lateMs < stallMs);
  }

  /** The error for the caller when the call ends for `reason`. */
  errorFor(reason: unknown, _isAbort: boolean): unknown {
    return reason;
  }

  /** Called once, when the call settles. */
  release(_isResolved: boolean): void {}
}

/** Deadlines are checked at most this often, because a check visits every call. */
const leastCheckMs = 10;
/** A timer that is this late shows that the event loop was blocked. */
const stallMs = 50;
/** The most time that a call gets after a stall, to read a large response or to connect again. */
const afterStallMs = 1_000;
/** Urgent calls may exceed `maxPendingCalls` by this many. They are too small to count towards `maxPendingBytes`. */
const urgentReserve = 10_000;
/** A limit that is met with less than this pending is no sign of an overloaded cluster. */
const few = { calls: 1_024, bytes: 64 * 1024 * 1024 };
export const longestTimerMs = 2 ** 31 - 1;

/** The pending calls: their limits, deadlines and signals. They share one timer, and one listener per signal. */
export class PendingCalls {
  readonly #calls = new Set<Call>();
  readonly #noRoom = new RecentErrors({ now: realNow });
  #bytes = 0;
  #timer: Timer | undefined;
  /** The earliest deadline, for which `#timer` is set. */
  readonly #check = new Deadline();
  /** Called when the last call has settled. */
  onIdle: (() => void) | undefined;
  /** Called when a call is rejected, or finds no room. `isThrottled`: only the caller's own low limit has rejected it. */
  onFailed: ((call: Call, error: unknown, isThrottled?: boolean) => void) | undefined;
  readonly #limits: Pick<Settings, 'maxPendingCalls' | 'maxPendingBytes'>;
  readonly #keepAlive: KeepAlive;
  /** Builds the error for a call that has missed its deadline. */
  readonly #late: (call: Call) => RaftError;

  constructor(
    limits: Pick<Settings, 'maxPendingCalls' | 'maxPendingBytes'>,
    keepAlive: KeepAlive,
    late: (call: Call) => RaftError,
  ) {
    this.#limits = limits;
    this.#keepAlive = keepAlive;
    this.#late = late;
  }

  get size(): number {
    return this.#calls.size;
  }

  /** Throws if the call cannot start. */
  open(call: Call, options: CallOptions | undefined, defaultTimeoutMs: number): void {
    const timeoutMs = options?.timeoutMs ?? defaultTimeoutMs;
    const signal = options?.signal ?? undefined;
    checkTimeout(timeoutMs);
    signal?.throwIfAborted();
    this.#checkRoom(call);
    if (signal !== undefined) call.stopListening = this.#rejectOnAbort(call, signal);
    call.timeoutMs = Math.min(Math.ceil(timeoutMs), longestTimerMs);
    const now = moment();
    call.deadline.set(timeoutMs, now);
    this.#calls.add(call);
    this.#bytes += call.bytes;
    this.#keepAlive.hold();
    if (this.#check.lowerTo(call.deadline)) this.#arm(now, 0);
  }

  resolve<T>(call: Call<T>, value: T): void {
    if (this.#settle(call, true)) call.resolve(value);
  }

  reject(call: Call, reason: unknown, isAbort = false): void {
    if (call.isSettled) return;
    const error = call.errorFor(reason, isAbort);
    this.#settle(call, false);
    this.onFailed?.(call, error);
    call.reject(error);
  }

  rejectAll(reason: RaftError): void {
    for (const call of this.#calls) this.reject(call, reason);
    this.#stopChecks();
  }

  #rejectOnAbort(call: Call, signal: AbortSignal): () => void {
    return onAbort(signal, (reason) => this.reject(call, reason, true));
  }

  #checkRoom(call: Call): void {
    const { maxPendingCalls, maxPendingBytes } = this.#limits;
    const isFull = this.#calls.size >= maxPendingCalls + (call.isUrgent ? urgentReserve : 0);
    if (!isFull && (this.#bytes + call.bytes <= maxPendingBytes || this.#calls.size === 0 || call.isUrgent)) return;
    const limit = isFull ? 'maxPendingCalls' : 'maxPendingBytes';
    const error = this.#noRoom.of(limit, () => limitReached(limit, this.#limits[limit]));
    this.onFailed?.(call, error, this.#calls.size < few.calls && this.#bytes < few.bytes);
    throw error;
  }

  #settle(call: Call, isResolved: boolean): boolean {
    if (call.isSettled) return false;
    call.isSettled = true;
    call.text = '';
    call.release(isResolved);
    this.#calls.delete(call);
    this.#bytes -= call.bytes;
    this.#keepAlive.release();
    call.stopListening?.();
    if (this.#calls.size === 0) this.onIdle?.();
    return true;
  }

  #arm(now: Moment, leastMs: number): void {
    this.#timer?.cancel();
    const delayMs = Math.max(leastMs, this.#check.real - now.real);
    const check = (): void => {
      const firedAt = moment();
      const hasStalled = firedAt.real - now.real - delayMs >= stallMs;
      // Node runs timers before I/O, so responses that have arrived in time may still be unread.
      clientClock.defer(() => this.#expire(firedAt, hasStalled));
    };
    this.#timer = setTimer(check, delayMs, { fakeDelayMs: this.#check.system - now.system });
  }

  #expire(now: Moment, hasStalled: boolean): void {
    for (const call of this.#calls) {
      if (!call.deadline.hasPassed(now)) continue;
      if (hasStalled && !call.isExtended) {
        call.isExtended = true;
        call.deadline.set(Math.min(call.timeoutMs, afterStallMs));
      } else this.reject(call, this.#late(call));
    }
    this.#stopChecks();
    for (const { deadline } of this.#calls) this.#check.lowerTo(deadline);
    if (this.#calls.size > 0) this.#arm(moment(), leastCheckMs);
  }

  #stopChecks(): void {
    this.#timer?.cancel();
    this.#check.set(Number.POSITIVE_INFINITY);
  }
}

function limitReached(name: string, value: number): RaftError {
  const message = `the client has reached ${name} (${value}); nothing happened, try again when earlier calls have settled`;
  return new RaftError('RAFT_OVERLOADED', message, { details: { retryAfterMs: 100 } });
}

function checkTimeout(timeoutMs: number): void {
  if (!Number.isFinite(timeoutMs)) {
    throw invalidArgument(`timeoutMs ${timeoutMs} must be a finite number of milliseconds`, {
      code: 'RAFT_INVALID_CONFIG',
    });
  }
  if (timeoutMs > 0) return;
  throw new TimeoutError(`timeoutMs is ${timeoutMs}: there is no time for the call. Omit it for the default`, {
    retryable: true,
  });
}
