import { RaftError, type Timer } from '@raft/base';
import { pause } from '@raft/base/helpers';
import { RetryDelays } from '@raft/kv/internal';
import { despiteOverload, urgent } from '../overload.js';
import { nextEvent, Scope } from '../waiting.js';
import { claimAndRun, claimWithSteps } from './claims.js';
import { toleranceMs } from './gaps.js';
import { type Plan, Planner } from './planner.js';
import { inFuture, interrupted } from './problems.js';
import { mayAwait } from './run.js';
import type { Setup } from './setup.js';
import { Stored } from './stored.js';
import type { CronContext, CronSteps } from './types.js';

/** A waiting instance compares its plan with its clock at least this often, because that clock can jump. */
const recheckMs = 60_000;
/** How long to wait for another instance to confirm a stored tick that is in the future by this instance's clock. */
const objectionMs = 1_000;

/** The loop of one call of `cron`: it reads the schedule's keys, and does what the planner decides. */
export class Instance {
  /** Resolves when the loop has ended, by `stop` or with the node. */
  readonly done: Promise<void>;
  readonly #planner: Planner;
  readonly #stopping: Scope;
  readonly #aborting: Scope;
  /** The backoff before this instance questions the stored tick again, after another instance has confirmed it. */
  #objection = { at: 0, pauseMs: 0 };
  /** The version of the key `last` when its run was reported as interrupted. */
  #reportedRun: number | undefined;
  readonly #setup: Setup;
  readonly #job: ((context: CronContext) => unknown) | CronSteps;

  constructor(setup: Setup, job: ((context: CronContext) => unknown) | CronSteps) {
    this.#setup = setup;
    this.#job = job;
    this.#planner = new Planner(setup);
    this.#stopping = new Scope(setup.kv.holdings.stopping);
    this.#aborting = new Scope(setup.kv.holdings.abortingRuns);
    this.done = this.#loop(this.#stopping.signal).finally(() => {
      this.#stopping[Symbol.dispose]();
      this.#aborting[Symbol.dispose]();
      this.#aborting.abort(null);
    });
  }

  nextTick(): number {
    const { kv, schedule } = this.#setup;
    return Math.max(schedule.after(kv.clock.wallNow()), this.#planner.standsUntil);
  }

  async stop(timeoutMs: number): Promise<void> {
    const reason = new RaftError('RAFT_STOPPED', 'the cron job was stopped');
    this.#stopping.abort(reason);
    if (timeoutMs === 0) this.#aborting.abort(reason);
    void pause(timeoutMs, this.#aborting.signal, this.#setup.kv.clock).then(() => this.#aborting.abort(reason));
    if (mayAwait(this.#setup)) await this.done;
  }

  async #loop(signal: AbortSignal): Promise<void> {
    const { kv, reporter } = this.#setup;
    const delays = new RetryDelays(kv.clock, { firstMs: 500, maxMs: 1_000 });
    while (!signal.aborted) {
      try {
        await this.#step(signal);
        reporter.forget('cluster');
      } catch (error) {
        const { code } = RaftError.from(error);
        if (signal.aborted || code === 'RAFT_STOPPED') return;
        if (code !== 'RAFT_COMPACTED' && code !== 'RAFT_NOT_STARTED') {
          reporter.remind('cluster', code, kv.clock.wallNow(), () => error);
        }
        await pause(delays.nextMs(error), signal, kv.clock);
      }
    }
  }

  async #step(signal: AbortSignal): Promise<void> {
    const setup = this.#setup;
    const job = this.#job;
    const { kv, prefix, reporter } = setup;
    const revision = await kv.revision({ signal });
    const read = { consistency: 'local', minIndex: revision, signal } as const;
    const stored = await Stored.read(kv, prefix, read);
    const { restoredRevision = 0 } = await kv.history(read);
    const now = kv.clock.wallNow();
    const plan = await this.#planner.plan(stored, now, { ...read, restoredRevision });
    signal.throwIfAborted();
    this.#reportInterruption(stored, restoredRevision);
    switch (plan.kind) {
      case 'claim':
        if (typeof job !== 'function') return claimWithSteps(setup, job, stored, plan, signal);
        return claimAndRun(setup, job, stored, plan, { stopping: signal, aborting: this.#aborting.signal });
      case 'write': {
        const txn = { if: stored.unchanged(), then: plan.steps };
        const { ok } = await despiteOverload(kv, (call) => kv.txn(txn, call), { ...urgent, signal });
        if (ok && plan.notice !== undefined) reporter.report(plan.notice);
        return;
      }
      case 'doubt': {
        const { at, pauseMs } = this.#objection;
        if (Math.abs(now - at) >= pauseMs) return this.#doubt(stored, plan, signal);
        return this.#wait(revision, now, at + pauseMs, signal);
      }
      case 'wait':
        return this.#wait(revision, now, plan.until, signal);
    }
  }

  /** A process that is killed during a run cannot report that itself. */
  #reportInterruption(stored: Stored, restoredRevision: number): void {
    const run = stored.run('last');
    const version = stored.entries.last?.version ?? 0;
    // A run that was in progress at a backup has most likely ended afterwards.
    if (run?.state !== 'interrupted' || version === this.#reportedRun || version < restoredRevision) return;
    this.#reportedRun = version;
    this.#setup.reporter.report(interrupted(run));
  }

  /**
   * Handles a last claimed tick that is in the future by this instance's clock. Either the instance that claimed it had
   * a fast clock, or this instance has a slow one.
   *
   * To find out, it writes the key `doubt` and waits for `objectionMs`. Any instance whose clock agrees with the
   * claimed tick deletes that key. If none does, this instance applies `steps`, which let it run the ticks that the
   * claim has skipped (see `gaps.ts`). Without this check, an instance with a slow clock would run old ticks while the
   * others run current ones.
   */
  async #doubt(
    stored: Stored,
    { steps, notice }: Extract<Plan, { kind: 'doubt' }>,
    signal: AbortSignal,
  ): Promise<void> {
    const { kv, prefix, reporter } = this.#setup;
    const key = `${prefix}doubt`;
    const asked = await kv.cas(key, { version: 0 }, true, { ttlMs: recheckMs, signal });
    const version = asked.ok ? asked.version : (asked.current?.version ?? asked.index);
    await pause(objectionMs, signal, kv.clock);
    const { ok, results } = await kv.txn(
      {
        if: [...stored.unchanged('running'), { key, version }],
        then: [...steps, stored.delete('doubt')],
        else: [{ type: 'get', key: `${prefix}state` }],
      },
      { signal },
    );
    const now = kv.clock.wallNow();
    // The transaction also fails if another instance has reached the same conclusion first, and has already made the
    // skipped ticks runnable. That does not count as an objection.
    const isSettled = ok || new Stored(prefix, results[0] ? [results[0]] : []).state?.gaps.some(({ isOpen }) => isOpen);
    this.#objection = { at: now, pauseMs: isSettled ? 0 : Math.min(recheckMs, 2 * this.#objection.pauseMs || 2_000) };
    if (ok) reporter.report(notice);
    if (!isSettled) reporter.remind('future', 0, now, () => inFuture(stored.number('tick')!, prefix));
  }

  /** Waits until a key changes, the clock reaches `until`, or it is set back. Until then it reads nothing. */
  async #wait(revision: number, plannedAt: number, until: number, signal: AbortSignal): Promise<void> {
    const { kv, prefix } = this.#setup;
    using scope = new Scope(signal);
    let timer: Timer | undefined;
    const check = (previous: number): void => {
      const now = kv.clock.wallNow();
      if (now >= until || now < previous - toleranceMs) scope.abort(null);
      else timer = kv.clock.setTimer(() => check(now), Math.min(until - now, recheckMs));
    };
    check(plannedAt);
    try {
      // A watch, unlike a timer, also ends when the node stops.
      await nextEvent(kv, { prefix, from: revision + 1, signal: scope.signal });
    } catch (error) {
      if (!scope.signal.aborted) throw error;
    } finally {
      timer?.cancel();
    }
  }
}
