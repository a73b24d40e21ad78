import { type CallOptions, type Clock, RaftError, TimeoutError, type Timer } from '@raft/core';
import { onAbort } from '@raft/core/internal';
import { maxOperations } from '../../checks/fields.js';
import { defaultLimit } from '../../native/compile.js';
import { contains, type KeyRange, prefixEnd, sharedPrefix } from '../../store/key-range.js';
import { rules } from '../arguments.js';
import type { KvNode } from '../node.js';
import { Contention, type Turn } from './contention.js';
import { writesIn } from './own-writes.js';
import { Run } from './run.js';
import { Snapshot } from './snapshot.js';
import type { Committer, KvTransaction, KvTransactOptions, Plan } from './types.js';

const defaultTimeoutMs = 30_000;
/** A healthy cluster responds within this time. A read, or a commit after a conflict, gets it even at the deadline. */
const responseMs = 1_000;
/** A turn ends after this time, because its function may hang, keep losing, or wait for another transaction. */
const turnMs = 1_000;

const contentions = new WeakMap<KvNode, Contention>();
const warnedOfCutPage = new WeakSet<KvNode>();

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
  readonly #timeoutMs: number;
  readonly #deadline: number;
  readonly #contention: Contention;
  #conflicts = 0;
  #lostCommits = 0;
  #snapshot: Snapshot | undefined;
  #turn: Turn | undefined;
  #turnTimer: Timer | undefined;
  #turnEndsAt = 0;
  #joinedAt = 0;

  constructor(host: TransactHost, committer: Committer<R>, options: KvTransactOptions = {}) {
    const { signal, timeoutMs = defaultTimeoutMs } = options;
    if (!Number.isFinite(timeoutMs)) throw rules.transact.error('needs a finite timeoutMs');
    this.#host = host;
    this.#root = host.node.inNamespace?.of ?? host.node;
    this.#committer = committer;
    this.#signal = signal;
    this.#timeoutMs = timeoutMs;
    this.#deadline = host.clock.now() + timeoutMs;
    this.#contention = contentions.get(this.#root) ?? new Contention();
    contentions.set(this.#root, this.#contention);
  }

  async run(work: (tx: KvTransaction<V>) => R | PromiseLike<R>): Promise<R> {
    if (typeof work !== 'function') throw rules.transact.error('takes a function. For conditions and steps, use txn');
    try {
      for (; ; this.#conflicts++) {
        const startedAt = this.#host.clock.now();
        this.#snapshot = new Snapshot(this.#host.node, this.#host.clock, () => this.#options(responseMs));
        const run = new Run(this.#snapshot);
        try {
          const { result, plan } = await this.#inTime(() => this.#plan(run, work));
          if (run.snapshot.isTooOld) continue;
          if (plan === null || (await this.#commit(run, plan, result, startedAt))) return result;
        } catch (error) {
          if (!run.snapshot.isTooOld || this.#signal?.aborted === true || this.#leftMs <= 0) throw error;
        } finally {
          run.end();
        }
      }
    } finally {
      this.#endTurn();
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
    if (run.hasCutPage) warnOfCutPage(this.#root);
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
    const { read, updated, guarded, around } = keysOf(run, this.#host.node.inNamespace?.prefix ?? '');
    const [hot] = updated;
    if (this.#turn === undefined && updated.length > 0) {
      const runMs = clock.now() - startedAt;
      const turn = await this.#takeTurn(guarded);
      if (guarded.some((key) => this.#contention.wasWrittenAfter(key, run.snapshot.revision))) {
        // Under overload, every turn would otherwise go to a call that times out during it.
        if (this.#leftMs <= runMs) turn.end();
        return false;
      }
    }
    if (hot !== undefined) await this.#pause(this.#contention.gapMs(hot, startedAt));
    this.#checkTime();
    const sentAt = clock.now();
    const revision = await this.#committer.commit(plan, result, this.#options(this.#conflicts > 0 ? responseMs : 1));
    const now = clock.now();
    if (revision !== null) {
      for (const key of updated) this.#contention.committed(key, revision, startedAt, now);
      return true;
    }
    // A run that writes nothing of what it reads has not taken a turn. This conflict shows that it needs one.
    if (this.#turn === undefined) await this.#takeTurn(read);
    else if (around.length > 0 && this.#lostCommits === 0) {
      // The winner may have read an overlapping range, which has another line. Such callers meet in that of the prefix.
      this.#lostCommits++;
      this.#endTurn();
      await this.#takeTurn([...guarded, ...around]);
    } else {
      // If it loses even so, its wait counts as part of its turn. Otherwise the turns of many such readers would add up.
      if (updated.length === 0 && now - this.#joinedAt >= turnMs) this.#turn.end();
      await this.#pause(this.#contention.lost(hot ?? read[0] ?? '', ++this.#lostCommits, now - sentAt));
      // Calls that have outlasted their turn share a second line. Otherwise more and more of them would compete at once.
      if (hot !== undefined && clock.now() >= this.#turnEndsAt) {
        this.#endTurn();
        await this.#takeTurn(guarded.map((key) => `\0${key}`));
      }
    }
    return false;
  }

  async #takeTurn(keys: readonly string[]): Promise<Turn> {
    const turn = this.#contention.join(keys);
    this.#turn = turn;
    this.#joinedAt = this.#host.clock.now();
    await this.#inTime(() => turn.ready);
    this.#turnEndsAt = this.#host.clock.now() + turnMs;
    this.#turnTimer = (this.#root.testTimers ?? this.#host.clock).setTimer(turn.end, turnMs);
    return turn;
  }

  #endTurn(): void {
    this.#turn?.end();
    this.#turnTimer?.cancel();
  }

  /** Pauses make up for unequal latencies, which a test cluster does not have. */
  async #pause(ms: number): Promise<void> {
    if (ms < 1 || this.#root.testTimers !== undefined) return;
    await this.#inTime(() => new Promise<void>((resolve) => this.#host.clock.setTimer(resolve, ms)));
  }

  get #leftMs(): number {
    return Math.min(this.#deadline, this.#committer.deadline?.at ?? this.#deadline) - this.#host.clock.now();
  }

  /** The committer's deadline does not cut a request short, so that the outcome of a commit is known. */
  #options(leastMs: number): CallOptions {
    const timeoutMs = Math.max(leastMs, this.#deadline - this.#host.clock.now());
    return { timeoutMs, ...(this.#signal && { signal: this.#signal }) };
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
        stopListening();
      };
      const end = (): void => {
        release();
        reject(signal?.aborted === true ? signal.reason : this.#late());
      };
      const timer = this.#host.clock.setTimer(end, this.#leftMs);
      const stopListening = onAbort(signal, end);
      work().then(resolve, reject).finally(release);
    });
  }

  #late(): RaftError {
    const { deadline } = this.#committer;
    if (deadline !== undefined && deadline.at <= this.#deadline) return deadline.error();
    const conflicts = this.#conflicts;
    const next =
      conflicts > 0 ? 'Read fewer keys that others write, or use increment' : 'Try again, or raise timeoutMs';
    const message = `the transaction did not finish in time, after ${conflicts} conflicts; nothing was changed. ${next}`;
    // As with locks, `waitedMs` marks a timeout that is not the cluster's fault. It costs a job an attempt.
    const isUnanswered = (this.#snapshot?.unansweredMs ?? 0) > Math.min(responseMs, this.#timeoutMs / 2);
    const details = { conflicts, ...(!isUnanswered && { waitedMs: this.#timeoutMs }) };
    return new TimeoutError(message, { retryable: true, details });
  }
}

/**
 * The keys and ranges of a run, as `Contention` names them. It both reads and writes the `updated` ones, so two such
 * runs conflict. `guarded` adds the keys that it has read in those ranges. `around` has the prefixes of which they are a part.
 */
function keysOf(
  { steps, snapshot }: Run,
  namespace: string,
): Record<'read' | 'updated' | 'guarded' | 'around', string[]> {
  const complete = (keys: string[]): string[] => [...new Set(keys)].map((key) => namespace + key);
  const keys = [...snapshot.versions.keys()];
  const ranges = snapshot.ranges.filter(({ covered }) => writesIn(steps, covered).length > 0).map(({ asked }) => asked);
  const updated = [
    ...ranges.map(nameOf),
    ...steps.flatMap((step) => ('key' in step && snapshot.versions.has(step.key) ? [step.key] : [])),
  ];
  return {
    read: complete([...snapshot.ranges.map(({ asked }) => sharedPrefix(asked)), ...keys]),
    updated: complete(updated),
    guarded: complete([...updated, ...keys.filter((key) => ranges.some((range) => contains(range, key)))]),
    around: complete(ranges.map(sharedPrefix).filter((prefix) => !updated.includes(prefix))),
  };
}

/** A part of a prefix is named by its bounds, so that it does not wait for its neighbours. */
function nameOf({ start, end }: KeyRange): string {
  return end === prefixEnd(start) ? start : `${start}\0${end}`;
}

function warnOfCutPage(node: KvNode): void {
  if (warnedOfCutPage.has(node)) return;
  warnedOfCutPage.add(node);
  process.emitWarning(
    `a transaction writes after tx.range gave it only a part of the keys: a page has at most ${defaultLimit} by default. Use tx.scan or tx.count for all keys, or give tx.range a limit`,
    'RaftWarning',
  );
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
