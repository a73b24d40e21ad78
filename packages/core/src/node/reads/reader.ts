import { type CallOptions, RaftError, type ReadResult, TimeoutError, type Timer } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { type InstanceChecks, isMethod, isPromiseLike } from '@raft/base/internal';
import type { NodeContext } from '../context/context.js';
import type { AppliedIndex, IndexWaiter } from '../loop/applied-index.js';
import { leaderElsewhere } from '../loop/error-factories.js';
import type { Calls } from '../loop/pending-calls.js';
import { Call } from '../loop/pending-calls.js';
import { type MachineCall, nameOf } from '../telemetry/machine-call.js';
import type { MachineCalls } from '../telemetry/machine-calls.js';
import { slowCallMs } from '../telemetry/slow-calls.js';
import { LongQueries } from './long-queries.js';
import { noTurn, QueryTurns } from './query-turns.js';
import type { ReadIndexes } from './read-index.js';
import type { ReadSettings } from './read-options.js';

/** The target of a read: the state machine, or a stub for callers that read the state directly. */
export interface Queryable<Q, A> {
  query(query: Q): A | Promise<A>;
  queryInSlices?(query: Q): Iterator<void, A> | undefined;
}

/** What a read needs of its node. */
export interface ReadSource extends NodeContext {
  readonly calls: Calls;
  readonly reads: ReadIndexes;
  readonly applied: AppliedIndex;
  readonly machineCalls: MachineCalls;
  readonly runner: {
    readonly instance: Pick<InstanceChecks, 'reading'>;
    readonly bugs: { report(thrown: unknown, kind: 'query', query: unknown): void };
  };
  leaseUntil(): number;
}

/**
 * One pending `read`: obtain a read index, wait until it is applied, then query the state machine. Reads are numerous,
 * so all their state is in this one object and the caller's promise.
 */
export class ReadCall<Q, A> extends Call<ReadResult<A>> implements IndexWaiter {
  /** What the read is waiting for. */
  stage: 'index' | 'applied' | 'turn' | 'answer' = 'applied';
  /** The result is valid only if the lease still holds when it is ready. */
  isLeased = false;
  /** Set while an asynchronous query runs: called when the read ends before it. */
  onAbandoned: (() => void) | null = null;

  constructor(
    private readonly consistencies: Consistencies,
    public query: Q,
    readonly machine: Queryable<Q, A>,
    readonly options: ReadSettings,
    resolve: (result: ReadResult<A>) => void,
    reject: (error: unknown) => void,
  ) {
    super(resolve, reject);
  }

  override get isNear(): boolean {
    return true;
  }

  override get errorKey(): string {
    return `read ${this.stage} ${this.options.consistency} ${this.options.maxStalenessMs}`;
  }

  override release(): void {
    // Free the query now. Lists of waiters keep a settled read for a while, and a server's memory budget no longer
    // counts its query.
    this.query = undefined as Q;
    this.onAbandoned?.();
  }

  reached(index: number): void {
    if (this.stage === 'index') this.consistencies.whenApplied(this, index);
    else this.consistencies.ask(this);
  }

  override timeoutError(): RaftError {
    return this.consistencies.late(this);
  }
}

/** Implements the consistency levels: how fresh the state must be before it is queried. */
export class Consistencies {
  private readonly longQueries: LongQueries;
  private readonly turns: QueryTurns;

  constructor(
    private readonly source: ReadSource,
    /**
     * Commits an empty entry, and resolves once it and all earlier writes are applied here. Reads use it when
     * `enableReadIndex` is off.
     */
    private readonly barrier: (options: CallOptions) => Promise<number>,
  ) {
    this.longQueries = new LongQueries(source.clock);
    this.turns = new QueryTurns(source);
  }

  /** Resolves the call with the query's result once the state is fresh enough. */
  read<Q, A>(call: ReadCall<Q, A>, timeoutMs: number): void {
    const { consistency, signal } = call.options;
    if (!this.source.calls.open(call, timeoutMs, signal)) return;
    switch (consistency) {
      case 'local':
        return this.whenApplied(call, 0);
      case 'linearizable':
        return this.confirm(call);
      case 'bounded':
        return this.isFresh(call.options) ? this.whenApplied(call, 0) : this.confirm(call);
      case 'lease':
        return this.leased(call);
    }
  }

  /** Requests an index that reflects every write acknowledged before now. */
  private confirm<Q, A>(call: ReadCall<Q, A>): void {
    const { calls, reads } = this.source;
    call.stage = 'index';
    if (this.source.options.enableReadIndex) {
      reads.add(call);
      return;
    }
    const { signal } = call.options;
    const askedAt = this.source.clock.now();
    const timeoutMs = Math.max(1, call.deadline - askedAt);
    this.barrier(signal === undefined ? { timeoutMs } : { timeoutMs, signal }).then(
      (index) => {
        reads.confirmed(index, askedAt);
        if (!call.settled) call.reached(index);
      },
      (error: unknown) => calls.reject(call, error),
    );
  }

  /** Continues once `index`, and the caller's `minIndex`, are applied here. */
  whenApplied<Q, A>(call: ReadCall<Q, A>, index: number): void {
    call.stage = 'applied';
    this.source.applied.add(Math.max(index, call.options.minIndex), call);
  }

  ask<Q, A>(call: ReadCall<Q, A>): void {
    if (this.turns.isUsedUp) {
      call.stage = 'turn';
      this.turns.wait(call);
      return;
    }
    const { clock, machineCalls } = this.source;
    const { query, openedAt } = call;
    const startedAt = clock.now();
    this.query(call, startedAt);
    const endedAt = clock.now();
    const ms = endedAt - startedAt;
    // An asynchronous query is reported when it ends.
    if (ms >= slowCallMs && call.onAbandoned === null) {
      machineCalls.slow.add({ kind: 'query', ...this.detailsOf(query) }, ms, ms);
    }
    this.turns.ran(openedAt ?? startedAt, startedAt, endedAt);
  }

  private detailsOf(query: unknown): Omit<MachineCall, 'kind'> {
    return nameOf(query, 'query', this.source.options.hooks);
  }

  private query<Q, A>(call: ReadCall<Q, A>, startedAt: number): void {
    const { applied } = this.source;
    const index = applied.current;
    const { gate } = call.options;
    try {
      if (gate?.admits() === false) {
        call.stage = 'turn';
        gate.wait(() => this.askAgain(call));
        return;
      }
      call.stage = 'answer';
      this.source.runner.instance.reading();
      const slices = isMethod(call.machine.queryInSlices) ? call.machine.queryInSlices(call.query) : undefined;
      if (slices !== undefined) return this.slice(call, slices, index);
      const value = call.machine.query(call.query);
      if (!isPromiseLike(value)) this.answered(call, value, index);
      else this.awaitQuery(call, value, index, startedAt);
    } catch (error) {
      this.failed(call, call.query, error);
    }
  }

  private failed<Q, A>(call: ReadCall<Q, A>, query: Q, error: unknown): void {
    this.source.runner.bugs.report(error, 'query', query);
    this.source.calls.reject(call, error);
  }

  /** Retries the query on the current state. That is at least as fresh as the state that the read has waited for. */
  private askAgain<Q, A>(call: ReadCall<Q, A>): void {
    if (!call.settled) this.source.applied.add(0, call);
  }

  private slice<Q, A>(call: ReadCall<Q, A>, slices: Iterator<void, A>, index: number): void {
    const first = slices.next();
    if (first.done === true) return this.answered(call, first.value, index);
    call.stage = 'turn';
    const restart = (): void => this.askAgain(call);
    this.longQueries.add(call, restart, () => {
      call.stage = 'answer';
      try {
        const next = slices.next();
        if (next.done === true) this.answered(call, next.value, index);
        return next.done === true;
      } catch (error) {
        this.failed(call, call.query, error);
        return true;
      }
    });
  }

  /**
   * Waits for an asynchronous query. No entry is applied while it runs. If the read ends first, as by a timeout,
   * applying waits at most one more election timeout. The result is discarded anyway, and a query that hangs must not
   * block the node.
   */
  private awaitQuery<Q, A>(call: ReadCall<Q, A>, answer: Promise<A>, index: number, startedAt: number): void {
    const { applied, clock, logger, options, machineCalls } = this.source;
    const { query } = call;
    const release = applied.beginQuery();
    const endCall = machineCalls.begin('query', startedAt, () => this.detailsOf(query));
    const endQuery = (): void => {
      endCall();
      release();
    };
    let grace: Timer | null = null;
    call.onAbandoned = () => {
      grace = clock.setTimer(() => {
        logger.warn(
          { index, ...this.detailsOf(query) },
          'a state machine query is still running after its read ended; applying continues concurrently',
        );
        endQuery();
      }, options.electionTimeoutMinMs);
    };
    if (call.settled) call.onAbandoned();
    const finish = (): void => {
      call.onAbandoned = null;
      grace?.cancel();
      endQuery();
    };
    Promise.resolve(answer).then(
      (result) => {
        finish();
        this.answered(call, result, index);
      },
      (error: unknown) => {
        finish();
        this.failed(call, query, error);
      },
    );
  }

  /**
   * Resolves the read with the query's result. A leased read checks the lease again first, because the process may have
   * paused past its end. If the lease has ended, the read is repeated as a linearizable one.
   */
  private answered<Q, A>(call: ReadCall<Q, A>, value: A, index: number): void {
    if (!call.isLeased || this.leaseHolds) {
      this.source.calls.resolve(call, { value, index });
      return;
    }
    call.isLeased = false;
    if (!call.settled) this.confirm(call);
  }

  private get leaseHolds(): boolean {
    return this.source.clock.now() < this.source.leaseUntil();
  }

  private leased<Q, A>(call: ReadCall<Q, A>): void {
    const { calls, replica } = this.source;
    if (!this.source.options.enableLeasedReads) {
      const message = 'leased reads are off on this node; set enableLeasedReads, or use a linearizable read';
      calls.reject(call, invalidArgument(message, { code: 'RAFT_INVALID_CONFIG' }));
    } else if (replica.leadership === null) {
      calls.reject(call, leaderElsewhere(replica));
    } else if (this.leaseHolds) {
      call.isLeased = true;
      this.whenApplied(call, replica.commit);
    } else this.confirm(call);
  }

  /**
   * Whether the local state is at most `maxStalenessMs` old. It is if a read index was requested within that time, and
   * this node has applied up to that index.
   */
  private isFresh({ maxStalenessMs }: ReadSettings): boolean {
    const { reads, applied, clock } = this.source;
    const confirmed = reads.confirmedUpTo(applied.current);
    return confirmed !== null && clock.now() - confirmed.askedAt <= maxStalenessMs;
  }

  late<Q, A>({ stage, options }: ReadCall<Q, A>): RaftError {
    const { leader } = this.source.replica;
    const cause = lateBecause(stage, leader);
    const { consistency, maxStalenessMs } = options;
    if (consistency !== 'bounded' || stage === 'answer' || stage === 'turn') return cause;
    const message = `this node could not confirm in time that its state is at most ${maxStalenessMs} ms old`;
    return new RaftError('RAFT_STALE_READ', `${message}; try another node, or allow more staleness`, { cause });
  }
}

function lateBecause(stage: ReadCall<never, never>['stage'], leader: string | null): RaftError {
  switch (stage) {
    case 'index':
      return indexIsLate(leader);
    case 'applied':
      return lateRead(
        'the entries that the read depends on were not applied here before its deadline; this node is behind',
      );
    case 'turn':
      return noTurn();
    case 'answer':
      return lateRead('the state machine did not respond before the deadline of the read');
  }
}

/** A read changes nothing, so it can always be retried. */
export function lateRead(message: string): RaftError {
  return new TimeoutError(message, { retryable: true });
}

/** The error for a read that got no read index in time. */
export function indexIsLate(leader: string | null): RaftError {
  if (leader !== null) return lateRead(`the leader ${leader} did not confirm the read before its deadline; try again`);
  const message = 'no leader was found before the deadline of the read. Are a majority of the nodes up?';
  return new RaftError('RAFT_ELECTION_TIMEOUT', message);
}
