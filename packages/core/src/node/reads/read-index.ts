import type { Replica } from '../../consensus/replica.js';
import type { Time } from '../../consensus/state/options.js';
import type { Clock } from '../../contracts/clock.js';
import type { RaftError } from '../../contracts/errors.js';
import type { IndexWaiter } from '../loop/applied-index.js';
import { Call, type Calls } from '../loop/pending-calls.js';
import type { RequestIds } from '../loop/request-ids.js';

/** A caller who wants to know the index. */
export class IndexCall extends Call<number> implements IndexWaiter {
  constructor(
    private readonly calls: Calls,
    private readonly late: () => RaftError,
    private readonly near: boolean,
    resolve: (index: number) => void,
    reject: (error: unknown) => void,
  ) {
    super(resolve, reject);
  }

  override get isNear(): boolean {
    return this.near;
  }

  reached(index: number): void {
    this.calls.resolve(this, index);
  }

  override timeoutError(): RaftError {
    return this.late();
  }
}

interface Asked {
  readonly waiters: readonly IndexWaiter[];
  readonly askedAt: number;
}

/** An index that was the leader's commit index at some moment after it was asked for. */
export interface Confirmed {
  readonly index: number;
  readonly askedAt: number;
}

/** Read indexes for this node's callers: everyone who asks in one turn shares one request. */
export class ReadIndexes {
  /** What the leader has confirmed last; null before the first time. */
  newest: Confirmed | null = null;
  private waiting: IndexWaiter[] = [];
  private readonly asked = new Map<number, Asked>();
  private askedLeader: string | null = null;
  /** How long the last answer took; more when none came. */
  private answerMs = 0;
  private retryArmed = false;

  constructor(
    private readonly clock: Clock,
    private readonly options: { readonly heartbeatIntervalMs: number; readonly electionTimeoutMaxMs: number },
    private readonly wake: () => void,
    private readonly ids: RequestIds,
  ) {}

  add(waiter: IndexWaiter): void {
    this.waiting.push(waiter);
    this.wake();
  }

  feed(replica: Replica, time: Time): void {
    if (replica.leader !== this.askedLeader) {
      this.askedLeader = replica.leader;
      this.askAgain(Number.POSITIVE_INFINITY);
    }
    if (this.waiting.length === 0) return;
    if (replica.leader === null) {
      this.retryLater();
      return;
    }
    const id = this.ids.next();
    this.asked.set(id, { waiters: this.waiting, askedAt: time.now });
    this.waiting = [];
    replica.readIndex(id, time);
    this.retryLater();
  }

  /** `index` is null when the asked node could not tell. */
  answered(id: number, index: number | null): void {
    const asked = this.asked.get(id);
    if (asked === undefined) return;
    this.asked.delete(id);
    if (index === null) {
      this.putBack(asked);
      return;
    }
    this.answerMs = this.clock.now() - asked.askedAt;
    this.confirmed(index, asked.askedAt);
    for (const waiter of asked.waiters) if (!waiter.settled) waiter.reached(index);
  }

  confirmed(index: number, askedAt: number): void {
    if (this.newest === null || askedAt > this.newest.askedAt) this.newest = { index, askedAt };
  }

  private putBack({ waiters }: Asked): void {
    for (const waiter of waiters) if (!waiter.settled) this.waiting.push(waiter);
    if (this.waiting.length > 0) this.retryLater();
  }

  /** What was asked until `before` is no longer waited for. False when there is nothing of that kind. */
  private askAgain(before: number): boolean {
    const late = [...this.asked].filter(([, { askedAt }]) => askedAt <= before);
    for (const [id, asked] of late) {
      this.asked.delete(id);
      this.putBack(asked);
    }
    return late.length > 0;
  }

  /**
   * Questions and answers can be lost: ask again while somebody waits. But a network may be slower than heartbeats are
   * frequent, and an answer that nobody waits for any more helps nobody.
   */
  private retryLater(): void {
    if (this.retryArmed) return;
    const { heartbeatIntervalMs, electionTimeoutMaxMs } = this.options;
    const retryAfterMs = 2 * Math.max(heartbeatIntervalMs, Math.min(this.answerMs, electionTimeoutMaxMs));
    this.retryArmed = true;
    this.clock.setTimer(() => {
      this.retryArmed = false;
      // Without a leader nobody answers them, and they end by their deadlines.
      this.waiting = this.waiting.filter(({ settled }) => !settled);
      if (this.askAgain(this.clock.now() - retryAfterMs)) this.answerMs = retryAfterMs;
      if (this.waiting.length > 0) this.wake();
      else if (this.asked.size > 0) this.retryLater();
    }, retryAfterMs);
  }
}
