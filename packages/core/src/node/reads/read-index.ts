import type { RaftError } from '@raft/base';
import type { Replica } from '../../consensus/replica.js';
import type { Time } from '../../consensus/state/options.js';
import type { NodeContext } from '../context/context.js';
import type { IndexWaiter } from '../loop/applied-index.js';
import { Call, type Calls } from '../loop/pending-calls.js';
import type { RequestIds } from '../loop/request-ids.js';

/** A pending request for an index. */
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

/** An index that was the leader's commit index at some moment after `askedAt`. */
export interface Confirmed {
  readonly index: number;
  readonly askedAt: number;
}

/** Read indexes for this node's callers. All callers in one event-loop iteration share one request. */
export class ReadIndexes {
  /** The latest confirmed read index; null before the first. */
  newest: Confirmed | null = null;
  /** Two earlier ones: one that is applied here, and one that replaces it once it is applied too. */
  private reached: Confirmed | null = null;
  private awaited: Confirmed | null = null;
  private waiting: IndexWaiter[] = [];
  private readonly asked = new Map<number, Asked>();
  private askedLeader: string | null = null;
  /**
   * How long the last read index request took, in milliseconds. It sets the retry interval, and is raised when a
   * request goes unanswered.
   */
  private responseMs = 0;
  private retryArmed = false;

  constructor(
    private readonly context: NodeContext,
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

  /**
   * Passes the response to request `id` on to its callers. A null `index` means that the responder was not the leader,
   * and the request is retried.
   */
  answered(id: number, index: number | null): void {
    const asked = this.asked.get(id);
    if (asked === undefined) return;
    this.asked.delete(id);
    if (index === null) {
      this.putBack(asked);
      return;
    }
    this.responseMs = this.context.clock.now() - asked.askedAt;
    this.confirmed(index, asked.askedAt);
    for (const waiter of asked.waiters) if (!waiter.settled) waiter.reached(index);
  }

  confirmed(index: number, askedAt: number): void {
    if (this.newest === null || askedAt > this.newest.askedAt) this.newest = { index, askedAt };
  }

  /**
   * A recent confirmed index of at most `appliedIndex`. On a node that lags a little under steady reads, `newest` is
   * always replaced before it is applied.
   */
  confirmedUpTo(appliedIndex: number): Confirmed | null {
    const { newest, awaited } = this;
    if (newest === null || newest.index <= appliedIndex) return newest;
    if (awaited === null || awaited.index <= appliedIndex) {
      this.reached = awaited;
      this.awaited = newest;
    }
    return this.reached;
  }

  private putBack({ waiters }: Asked): void {
    for (const waiter of waiters) if (!waiter.settled) this.waiting.push(waiter);
    if (this.waiting.length > 0) this.retryLater();
  }

  /** Requeues the requests sent up to `before`. Returns false if there are none. */
  private askAgain(before: number): boolean {
    const late = [...this.asked].filter(([, { askedAt }]) => askedAt <= before);
    for (const [id, asked] of late) {
      this.asked.delete(id);
      this.putBack(asked);
    }
    return late.length > 0;
  }

  /**
   * Requests and responses can be lost, so retry while a caller waits. The interval adapts to the response time: on a
   * slow network, retrying too early would discard every response.
   */
  private retryLater(): void {
    if (this.retryArmed) return;
    const { heartbeatIntervalMs, electionTimeoutMaxMs } = this.context.options;
    const retryAfterMs = 2 * Math.max(heartbeatIntervalMs, Math.min(this.responseMs, electionTimeoutMaxMs));
    this.retryArmed = true;
    this.context.clock.setTimer(() => {
      this.retryArmed = false;
      // Without a leader, the waiters end by their deadlines; drop those that have.
      this.waiting = this.waiting.filter(({ settled }) => !settled);
      if (this.askAgain(this.context.clock.now() - retryAfterMs)) this.responseMs = retryAfterMs;
      if (this.waiting.length > 0) this.wake();
      else if (this.asked.size > 0) this.retryLater();
    }, retryAfterMs);
  }
}
