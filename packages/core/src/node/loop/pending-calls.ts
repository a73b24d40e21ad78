import { type CallOptions, type Clock, type RaftError, TimeoutError, type Timer } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { checkSignal, RecentErrors, shownNumber } from '@raft/base/internal';

/** A pending request. Its promise settles exactly once, at the latest at its deadline. */
export abstract class Call<T> {
  settled = false;
  /** The bytes of memory that this call holds until it is released. They count towards `maxMemoryBytes`. */
  bytes = 0;
  /** The deadline, and the links of the queue of calls with the same timeout, which is in deadline order. */
  deadline = 0;
  previous: Call<never> | null = null;
  next: Call<never> | null = null;
  queue: TimeoutQueue | null = null;
  signalGroup: SignalGroup | null = null;
  /** Whether a graceful stop waits for this call, which is then counted in `Calls.awaited`. */
  isAwaited = false;

  /** Whether the outcome is expected soon, without action by other parties. A graceful stop waits for such calls. */
  get isNear(): boolean {
    return false;
  }

  /** Calls that fail together and have the same key share one error. */
  get errorKey(): string | object {
    return this;
  }

  /** 0 once the call has settled. */
  get timeoutMs(): number {
    return this.queue?.timeoutMs ?? 0;
  }

  /** When the call was opened, by the monotonic clock; only known until it settles. */
  get openedAt(): number | undefined {
    return this.queue === null ? undefined : this.deadline - this.queue.timeoutMs;
  }

  constructor(
    public resolve: (value: T) => void,
    public reject: (error: unknown) => void,
  ) {}

  /** Releases the call's memory, at the latest when it settles. */
  release(): void {}

  /** The error at the deadline. */
  abstract timeoutError(): RaftError;

  /** The error when its signal aborts. */
  abortError(reason: unknown): unknown {
    return reason;
  }

  /** The error when the node stops. */
  stopError(why: RaftError): RaftError {
    return why;
  }
}

const ignore = (): void => {};

type AnyCall = Call<never>;

/** The calls that share a signal, and its one listener. */
interface SignalGroup {
  readonly signal: AbortSignal;
  readonly calls: Set<AnyCall>;
  readonly onAbort: () => void;
}

interface TimeoutQueue {
  readonly timeoutMs: number;
  head: AnyCall | null;
  tail: AnyCall | null;
  timer: Timer | null;
}

/**
 * The most calls that one timer expires per event-loop iteration. They take only a few milliseconds, so heartbeats are
 * not delayed.
 */
const expiredPerTurn = 500;

/**
 * Memoizes `errorOf` by `errorKey`, so that calls that fail together share one error. Creating an error costs far more
 * than a call does, and sharing is safe because errors are immutable.
 */
function shared(errorOf: (call: AnyCall) => unknown): (call: AnyCall) => unknown {
  const errors = new Map<string | object, unknown>();
  return (call) => {
    const key = call.errorKey;
    if (!errors.has(key)) errors.set(key, errorOf(call));
    return errors.get(key);
  };
}

/**
 * A node's pending requests. Opening and settling take constant time: calls with equal timeouts expire in the order
 * they were opened, so each timeout needs only one queue and one timer.
 */
export class Calls {
  /** Memory held by all pending calls. */
  heldBytes = 0;
  /**
   * The number of pending calls that a graceful stop waits for: those expected to finish soon (`isNear`) that were
   * opened before `awaitNoMore`.
   */
  awaited = 0;
  private isClosing = false;
  private readonly queues = new Map<number, TimeoutQueue>();
  private readonly signals = new Map<AbortSignal, SignalGroup>();
  private readonly timeouts: RecentErrors;

  constructor(
    private readonly clock: Clock,
    /** Called for every call that fails. */
    private readonly onRejected?: (call: object, error: unknown) => void,
  ) {
    this.timeouts = new RecentErrors(clock);
  }

  /** The node is about to stop: new calls are still served, but not waited for. */
  awaitNoMore(): void {
    this.isClosing = true;
  }

  /**
   * Registers a call, so that it is rejected at its timeout or when `signal` aborts. If the signal has already aborted,
   * rejects the call at once and returns false.
   */
  open<T>(opened: Call<T>, timeoutMs: number, signal: AbortSignal | undefined): boolean {
    const call = opened as unknown as AnyCall;
    if (signal) {
      if (signal.aborted) {
        this.reject(call, call.abortError(signal.reason));
        return false;
      }
      this.listen(call, signal);
    }
    call.deadline = this.clock.now() + timeoutMs;
    this.enqueue(call, timeoutMs);
    return true;
  }

  resolve<T>(call: Call<T>, value: T): void {
    if (!this.settle(call)) return;
    call.resolve(value);
    // `resolve` and `reject` keep the promise and its value in memory. Drop them, because a list may still refer to the
    // call.
    call.resolve = call.reject = ignore;
  }

  reject<T>(call: Call<T>, error: unknown): void {
    if (!this.settle(call)) return;
    this.onRejected?.(call, error);
    call.reject(error);
  }

  /** Frees the memory of a call that only waits for its result. */
  release<T>(call: Call<T>): void {
    if (call.settled) return;
    this.heldBytes -= call.bytes;
    call.bytes = 0;
    call.release();
  }

  /** Rejects all pending calls. */
  rejectAll(why: RaftError): void {
    const errorOf = shared((call) => call.stopError(why));
    for (const queue of this.queues.values()) {
      queue.timer?.cancel();
      for (let call = queue.head; call !== null; call = queue.head) this.reject(call, errorOf(call));
    }
    this.queues.clear();
  }

  /** Rejects the call when `signal` aborts. All calls with the same signal share one listener. */
  private listen(call: AnyCall, signal: AbortSignal): void {
    call.signalGroup = this.signals.get(signal) ?? this.groupFor(signal);
    call.signalGroup.calls.add(call);
  }

  private groupFor(signal: AbortSignal): SignalGroup {
    checkSignal(signal);
    const calls = new Set<AnyCall>();
    const onAbort = (): void => {
      const errorOf = shared((one) => one.abortError(signal.reason));
      for (const one of calls) this.reject(one, errorOf(one));
    };
    signal.addEventListener('abort', onAbort);
    const group = { signal, calls, onAbort };
    this.signals.set(signal, group);
    return group;
  }

  private stopListening(call: AnyCall, { signal, calls, onAbort }: SignalGroup): void {
    calls.delete(call);
    if (calls.size > 0) return;
    this.signals.delete(signal);
    signal.removeEventListener('abort', onAbort);
  }

  private enqueue(call: AnyCall, timeoutMs: number): void {
    let queue = this.queues.get(timeoutMs);
    if (queue === undefined) {
      queue = { timeoutMs, head: null, tail: null, timer: null };
      this.queues.set(timeoutMs, queue);
    }
    this.heldBytes += call.bytes;
    call.isAwaited = call.isNear && !this.isClosing;
    if (call.isAwaited) this.awaited++;
    call.queue = queue;
    call.previous = queue.tail;
    if (queue.tail === null) queue.head = call;
    else queue.tail.next = call;
    queue.tail = call;
    if (queue.timer === null) this.arm(queue, timeoutMs);
  }

  private settle<T>(settled: Call<T>): boolean {
    const call = settled as unknown as AnyCall;
    if (call.settled) return false;
    call.settled = true;
    call.release();
    if (call.signalGroup !== null) this.stopListening(call, call.signalGroup);
    const { queue, previous, next } = call;
    if (queue !== null) {
      this.heldBytes -= call.bytes;
      if (call.isAwaited) this.awaited--;
      if (previous === null) queue.head = next;
      else previous.next = next;
      if (next === null) queue.tail = previous;
      else next.previous = previous;
      call.queue = null;
      call.previous = null;
      call.next = null;
      if (queue.head === null && !Number.isInteger(queue.timeoutMs)) this.drop(queue);
    }
    return true;
  }

  /** A fractional timeout is the remainder of another timeout and is unlikely to recur, so its queue is dropped. */
  private drop(queue: TimeoutQueue): void {
    queue.timer?.cancel();
    if (this.queues.get(queue.timeoutMs) === queue) this.queues.delete(queue.timeoutMs);
  }

  /** The calls of a flood can have many timeouts, and so many timers. They share their errors nevertheless. */
  private timeoutErrorOf(call: AnyCall): RaftError {
    const key = call.errorKey;
    return typeof key === 'string' ? this.timeouts.of(key, () => call.timeoutError()) : call.timeoutError();
  }

  /**
   * Sets the queue's only timer. The timer is not cancelled when a call settles early: when it fires, it checks which
   * calls are due.
   */
  private arm(queue: TimeoutQueue, delayMs: number): void {
    queue.timer = this.clock.setTimer(() => {
      const now = this.clock.now();
      let left = expiredPerTurn;
      for (let call = queue.head; call !== null && call.deadline <= now && left-- > 0; call = queue.head) {
        this.reject(call, this.timeoutErrorOf(call));
      }
      if (queue.head !== null) this.arm(queue, Math.max(0, queue.head.deadline - now));
      else if (this.queues.get(queue.timeoutMs) === queue) this.queues.delete(queue.timeoutMs);
    }, delayMs);
  }
}

/**
 * Returns a call's validated timeout. A value of 0 or less throws a `TimeoutError` and is not an invalid argument,
 * because a caller that passes on its remaining time may have none left.
 */
export function timeoutOf(options: CallOptions | undefined, fallback: number): number {
  const timeoutMs = options?.timeoutMs ?? fallback;
  if (!Number.isFinite(timeoutMs)) {
    throw invalidArgument(`timeoutMs ${shownNumber(timeoutMs)} must be a finite number of milliseconds`, {
      code: 'RAFT_INVALID_CONFIG',
    });
  }
  if (timeoutMs > 0) return timeoutMs;
  const message = `timeoutMs is ${timeoutMs}, so the deadline has passed; nothing happened. Omit it for the default`;
  throw new TimeoutError(message, { retryable: true });
}
