import type { Timer } from '@raft/base';
import { Backoff } from '@raft/base/helpers';
import { callerNames, marked, newMarker } from '@raft/base/internal';
import { hasQuorum } from '../loop/failure-detector.js';
import type { ContextWith } from '../shared/shared-parts.js';

/** The context of a leader task. */
export interface LeadershipContext {
  /**
   * Aborts when the leader's lease ends: before another node can become leader, provided that this process is running
   * and clock rates differ by less than `maxClockDrift`. A paused process learns of it late, so pass `fencingToken` to
   * the systems you write to, and have them reject smaller tokens.
   *
   * It also aborts before a graceful stop or a transfer of leadership, which then wait for the task to return.
   */
  readonly signal: AbortSignal;
  readonly term: number;
  /** Grows with every change of leadership. */
  readonly fencingToken: number;
  /**
   * Whether this node holds the lease of `term` right now. It reads the clock, so it is correct after a blocked event
   * loop, when `signal` has not aborted yet. It stays true while a stop or a transfer waits for the task.
   */
  readonly holdsLease: () => boolean;
}

/** Work that must run on only one node at a time. If it throws, the node transfers leadership. */
export type LeadershipTask = (context: LeadershipContext) => Promise<void>;

export interface LeadershipTasksParts extends ContextWith<'driver' | 'applied'> {
  onThrow(): void;
  /** `isIdle` may have become true. */
  onIdle(): void;
}

/**
 * Bounds of the exponential backoff after a task fails. A service that the task needs may be down for all nodes, and
 * leadership would otherwise rotate endlessly.
 */
const firstRestMs = 1_000;
const longestRestMs = 30_000;
/** A wait of the tasks for the state machine is logged once it has lasted this long. */
const loggedWaitMs = 5_000;

interface Running {
  readonly term: number;
  readonly since: number;
  readonly controller: AbortController;
}

/** One run of a task. */
interface TaskRun {
  /** Identifies the run in a stack trace. */
  readonly marker: string;
  /** How many of this run's calls are waiting for all tasks to finish: see `exemptCaller`. */
  exemptions: number;
}

/** Runs tasks while this node is the leader and its lease holds, once it has applied the entries of earlier terms. */
export class LeadershipTasks {
  private readonly tasks = new Set<LeadershipTask>();
  /** Tasks whose last run has not finished. The next run waits for it. */
  private readonly busy = new Map<LeadershipTask, TaskRun>();
  private pauses = 0;
  private isStopped = false;
  private running: Running | null = null;
  private timer: Timer | null = null;
  private readonly rests = new Backoff(null, { firstMs: firstRestMs, maxMs: longestRestMs, jitter: (ms) => ms });
  private restsUntil = Number.NEGATIVE_INFINITY;
  /** Since when this node has been a leader with a quorum and without a lease; null otherwise. */
  private blockedSince: number | null = null;
  private hasWarned = false;
  /** The index that the tasks last had to wait for, and when that wait is logged. */
  private awaited = { index: 0, logsAt: Number.POSITIVE_INFINITY };

  constructor(private readonly parts: LeadershipTasksParts) {}

  add(task: LeadershipTask): () => void {
    this.tasks.add(task);
    if (this.running !== null) this.run(task, this.running);
    else this.poll();
    // Schedules a flush, in which the leader requests a lease if it has none.
    this.parts.driver.wake();
    return () => this.remove(task);
  }

  /** Unregisters the task. A run in progress is not aborted. */
  remove(task: LeadershipTask): void {
    this.tasks.delete(task);
  }

  /**
   * Whether every run has finished. A run that waits for a stop or a transfer which it has requested counts as
   * finished.
   */
  get isIdle(): boolean {
    return [...this.busy.values()].every(({ exemptions }) => exemptions > 0);
  }

  /** Aborts the tasks, and starts none until the returned function is called. */
  pause(): () => void {
    this.pauses++;
    this.end();
    return () => {
      this.pauses--;
      this.poll();
    };
  }

  /**
   * Runs `call`, an operation such as `stop` that waits for all leader tasks to finish. If a leader task made the call,
   * that task counts as finished meanwhile; otherwise it would wait for itself.
   */
  exemptCaller<T>(call: () => Promise<T>): Promise<T> {
    const names = this.busy.size === 0 ? [] : callerNames();
    const run = [...this.busy.values()].find(({ marker }) => names.includes(marker));
    if (run === undefined) return call();
    run.exemptions++;
    this.parts.onIdle();
    return call().finally(() => run.exemptions--);
  }

  /** Called after every flush: starts the tasks when the lease begins, and aborts them when it ends. */
  poll(): void {
    const { replica, clock, options } = this.parts;
    const hasTasks = this.tasks.size > 0 || this.running !== null;
    // Ask the followers for a lease only if tasks or reads need one. Without a lease, they can elect a successor as
    // soon as this process dies.
    replica.wantLease(hasTasks || options.enableLeasedReads);
    if (!hasTasks) return;
    const now = clock.now();
    const holds = replica.leadership !== null && now < replica.tasksUntil(now);
    this.noteBlocked(holds, now);
    if (this.running !== null && (!holds || this.running.term !== replica.term)) this.end();
    if (this.running !== null || !holds || now < this.restsUntil || this.isResigning()) return;
    if (this.hasAppliedEarlierTerms(now)) this.begin(now);
  }

  /**
   * A task may read the state machine's fields, so it must see what earlier leaders wrote. If entries are missing, this
   * arranges for a flush, and so for another `poll`, when they are applied.
   */
  private hasAppliedEarlierTerms(now: number): boolean {
    const { replica, applied, driver, logger } = this.parts;
    const index = replica.leadership!.firstIndex - 1;
    if (applied.current >= index) return true;
    if (index !== this.awaited.index) {
      applied.add(index, { settled: false, reached: () => driver.wake() });
      this.awaited = { index, logsAt: now + loggedWaitMs };
    } else if (now >= this.awaited.logsAt) {
      this.awaited.logsAt = Number.POSITIVE_INFINITY;
      const message = 'leader tasks wait until the state machine has applied the entries of earlier leaders';
      logger.warn({ entries: index - applied.current }, message);
    }
    return false;
  }

  /**
   * Whether this node is giving up leadership. A transfer or a removal can outlast the call that paused the tasks for
   * it.
   */
  private isResigning(): boolean {
    const { leadership, configuration, id } = this.parts.replica;
    return this.pauses > 0 || leadership?.isTransferring === true || !configuration.voters.includes(id);
  }

  private holdsLease(term: number): boolean {
    const { replica, clock } = this.parts;
    const now = clock.now();
    return !this.isStopped && replica.term === term && now < replica.tasksUntil(now);
  }

  /**
   * Warns once if this leader has had a quorum but no lease for an election timeout, so that its tasks cannot run. The
   * usual causes are too small a `leaderStickinessMs` on the followers, or a slow network.
   */
  private noteBlocked(holds: boolean, now: number): void {
    const { replica, logger } = this.parts;
    const isBlocked = !holds && replica.leadership !== null && hasQuorum(replica, now);
    this.blockedSince = isBlocked ? (this.blockedSince ?? now) : null;
    if (holds) this.hasWarned = false;
    if (this.hasWarned || now - (this.blockedSince ?? now) < replica.options.electionTimeoutMaxMs) return;
    this.hasWarned = true;
    const next = 'give all members the same leaderStickinessMs, and a leaderLeaseTimeoutMs above the round-trip time';
    logger.warn({ term: replica.term }, `leader tasks do not run, because this leader has no lease: ${next}`);
  }

  stop(): void {
    this.isStopped = true;
    this.end();
    this.tasks.clear();
  }

  private begin(since: number): void {
    this.running = { term: this.parts.replica.term, since, controller: new AbortController() };
    this.armLeaseTimer();
    const { running } = this;
    // A task may call `stepDown` synchronously, so check before each start that the tasks should still run.
    for (const task of this.tasks) if (this.running === running) this.run(task, running);
  }

  private end(): void {
    this.timer?.cancel();
    this.timer = null;
    const { running } = this;
    // Cleared first, because abort listeners may call the node.
    this.running = null;
    running?.controller.abort(new Error('leadership has ended'));
  }

  private armLeaseTimer(): void {
    const { replica, clock } = this.parts;
    const remaining = Math.max(0, replica.tasksUntil(clock.now()) - clock.now());
    // The lease of a single-node cluster never ends, so cap the delay and check again.
    this.timer = clock.setTimer(
      () => {
        if (clock.now() >= replica.tasksUntil(clock.now())) this.end();
        else this.armLeaseTimer();
      },
      Math.min(remaining, replica.options.electionTimeoutMinMs),
    );
  }

  private run(task: LeadershipTask, running: Running): void {
    if (this.busy.has(task)) return;
    const marker = newMarker('raftLeaderTask');
    this.busy.set(task, { marker, exemptions: 0 });
    const { term, controller } = running;
    const context = { signal: controller.signal, term, fencingToken: term, holdsLease: () => this.holdsLease(term) };
    const call = marked(marker, task);
    call(context)
      .catch((error: unknown) => this.failed(error, running))
      .finally(() => {
        this.busy.delete(task);
        this.parts.onIdle();
        // Run the task again if the lease ended and was regained while this run was still finishing.
        const { running: now } = this;
        if (now !== null && now !== running && this.tasks.has(task)) this.run(task, now);
      });
  }

  private failed(error: unknown, { term, since, controller }: Running): void {
    if (controller.signal.aborted) return;
    const { clock, logger, onThrow } = this.parts;
    const now = clock.now();
    if (now - since > longestRestMs) this.rests.reset();
    const restMs = this.rests.nextMs();
    this.restsUntil = now + restMs;
    logger.error({ err: error, term, restMs }, 'a leadership task has failed; transferring leadership');
    this.end();
    onThrow();
  }
}
