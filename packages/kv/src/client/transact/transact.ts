import { setMaxListeners } from 'node:events';
import { type CallOptions, type Clock, RaftError, TimeoutError } from '@raft/core';
import { maxOperations } from '../../checks/fields.js';
import { rules } from '../arguments.js';
import type { KvNode } from '../node.js';
import { Turn } from './contention.js';
import { Run } from './run.js';
import { Snapshot } from './snapshot.js';
import type { Committer, KvTransaction, KvTransactOptions, Plan } from './types.js';

const defaultTimeoutMs = 30_000;
/** After a conflict, the last commit may take this long, so that its outcome is known. */
const lastCommitMs = 1_000;

export interface TransactHost {
  readonly node: KvNode;
  readonly clock: Clock;
  countsWithinBounds(options: CallOptions): boolean | Promise<boolean>;
}

/**
 * One call of `transact`. It runs the function on a snapshot, and commits its writes on the condition that its reads
 * are still current. The transaction therefore takes effect at the commit, or at the first read if it has no writes.
 */
export class Transact<V, R> {
  readonly #host: TransactHost;
  readonly #root: KvNode;
  readonly #committer: Committer<R>;
  readonly #signal: AbortSignal | undefined;
  readonly #deadline: number;
  #conflicts = 0;
  #turn: Turn | undefined;

  constructor(host: TransactHost, committer: Committer<R>, options: KvTransactOptions = {}) {
    const { signal, timeoutMs = defaultTimeoutMs } = options;
    if (!Number.isFinite(timeoutMs)) throw rules.transact.error('needs a finite timeoutMs');
    this.#host = host;
    this.#root = host.node.inNamespace?.of ?? host.node;
    this.#committer = committer;
    this.#signal = signal;
    this.#deadline = host.clock.now() + timeoutMs;
  }

  async run(work: (tx: KvTransaction<V>) => R | PromiseLike<R>): Promise<R> {
    if (typeof work !== 'function') throw rules.transact.error('takes a function. For conditions and steps, use txn');
    try {
      for (; ; this.#conflicts++) {
        const startedAt = this.#host.clock.now();
        const run = new Run(new Snapshot(this.#host.node, () => this.#options(1)));
        try {
          const planning = (): Promise<{ result: R; plan: Plan | null }> => this.#plan(run, work);
          const { result, plan } = await this.#inTime(() => this.#turn?.during(planning()) ?? planning());
          if (run.snapshot.isTooOld) continue;
          if (plan === null || (await this.#commit(run, plan, result, startedAt))) return result;
        } catch (error) {
          if (!run.snapshot.isTooOld || this.#signal?.aborted === true || this.#leftMs <= 0) throw error;
        } finally {
          run.end();
        }
      }
    } finally {
      this.#turn?.end();
    }
  }

  /** The plan is null if there is nothing to commit. */
  async #plan(run: Run, work: (tx: KvTransaction<V>) => R | PromiseLike<R>): Promise<{ result: R; plan: Plan | null }> {
    const { snapshot, steps, required } = run;
    const result = await run.call(work);
    // Evaluate `tx.require` on the snapshot, because a failed commit does not say which condition has failed. If it
    // holds here and fails at the commit, that is a conflict, and the function runs again.
    for (const condition of required) if (!(await snapshot.holds(condition))) throw notMet(condition);
    if (steps.length === 0 && !this.#committer.isAlwaysNeeded) return { result, plan: null };
    if (snapshot.hasBounds && !(await this.#host.countsWithinBounds(this.#options(1)))) await snapshot.widen();
    const plan = { conditions: [...required, ...snapshot.conditions], steps };
    const max = maxOperations - this.#committer.reserved;
    if (plan.conditions.length > max) throw tooMany('maxReads', plan.conditions.length, max);
    if (steps.length > max) throw tooMany('maxWrites', steps.length, max);
    return { result, plan };
  }

  /** False after a conflict. */
  async #commit(run: Run, plan: Plan, result: R, startedAt: number): Promise<boolean> {
    const { clock } = this.#host;
    if (this.#turn === undefined && !(await this.#takeTurn(run, updatedKeys(run)))) return false;
    await this.#pause(this.#turn?.gapMs(startedAt) ?? 0);
    this.#checkTime();
    const sentAt = clock.now();
    const revision = await this.#committer.commit(plan, result, this.#options(this.#conflicts > 0 ? lastCommitMs : 1));
    if (revision !== null) {
      this.#turn?.committed(revision, startedAt);
      return true;
    }
    const commitMs = clock.now() - sentAt;
    // A run that writes none of the keys that it reads has not taken a turn. This conflict shows that those keys are
    // contended, so it takes one now.
    const { versions, counts } = run.snapshot;
    const read = [...[...counts.values()].map(({ prefix }) => prefix), ...versions.keys()];
    if (this.#turn === undefined) await this.#takeTurn(run, read);
    else await this.#pause(this.#turn.conflictMs(commitMs));
    return false;
  }

  /** Waits for the turn, and returns whether the run may still be current. */
  async #takeTurn({ snapshot }: Run, keys: readonly string[]): Promise<boolean> {
    if (keys.length === 0) return true;
    const prefix = this.#host.node.inNamespace?.prefix ?? '';
    const complete = [...new Set(keys)].map((key) => prefix + key);
    const turn = new Turn(this.#root, complete, this.#host.clock);
    this.#turn = turn;
    await this.#inTime(() => turn.ready);
    return !turn.isStale(snapshot.revision);
  }

  async #pause(ms: number): Promise<void> {
    if (ms >= 1) await this.#inTime(() => new Promise<void>((resolve) => this.#host.clock.setTimer(resolve, ms)));
  }

  get #leftMs(): number {
    return this.#deadline - this.#host.clock.now();
  }

  #options(leastMs: number): CallOptions {
    return { timeoutMs: Math.max(leastMs, this.#leftMs), ...(this.#signal && { signal: this.#signal }) };
  }

  #checkTime(): void {
    this.#signal?.throwIfAborted();
    if (this.#leftMs <= 0) throw this.#late();
  }

  /**
   * Rejects at the deadline or the signal, without waiting for `work`. It must not wrap a commit, because its error
   * says that nothing was written.
   */
  #inTime<T>(work: () => Promise<T>): Promise<T> {
    const signal = this.#signal;
    this.#checkTime();
    return new Promise<T>((resolve, reject) => {
      const release = (): void => {
        timer.cancel();
        signal?.removeEventListener('abort', end);
      };
      const end = (): void => {
        release();
        reject(signal?.aborted === true ? signal.reason : this.#late());
      };
      const timer = this.#host.clock.setTimer(end, this.#leftMs);
      // Many calls may share a service's shutdown signal; that is no leak.
      if (signal !== undefined) setMaxListeners(0, signal);
      signal?.addEventListener('abort', end);
      work().then(resolve, reject).finally(release);
    });
  }

  #late(): RaftError {
    const conflicts = this.#conflicts;
    const next =
      conflicts > 0 ? 'Read fewer keys that others write, or use increment' : 'Try again, or raise timeoutMs';
    const message = `the transaction did not finish in time, after ${conflicts} conflicts; nothing was changed. ${next}`;
    return new TimeoutError(message, { retryable: true, details: { conflicts } });
  }
}

/** The keys that a run both reads and writes: two such runs are sure to conflict. */
function updatedKeys({ steps, snapshot }: Run): string[] {
  return steps.flatMap((step) => ('key' in step && snapshot.versions.has(step.key) ? [step.key] : []));
}

function notMet(condition: object): RaftError {
  const { key, prefix } = condition as { readonly key?: string; readonly prefix?: string };
  const what = `the condition of tx.require on '${key ?? prefix}' does not hold; nothing was changed`;
  const details = key === undefined ? { prefix } : { key };
  return new RaftError('RAFT_CONDITION_FAILED', `${what}. If it is the guard of a lock, that lock is lost`, {
    details,
  });
}

function tooMany(limit: 'maxReads' | 'maxWrites', count: number, max: number): RaftError {
  const what =
    limit === 'maxReads'
      ? `a transaction that writes may read at most ${max} keys and ranges, and this one has read ${count}`
      : `a transaction may have at most ${max} writes, and this one has ${count}`;
  return new RaftError('RAFT_LIMIT_EXCEEDED', `${what}; nothing was changed. Split it up`, { details: { limit, max } });
}
