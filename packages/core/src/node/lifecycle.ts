import type { HealthProbe } from '../api/health.js';
import type { NodeState, StopOptions } from '../api/types.js';
import { RaftError, TimeoutError } from '../contracts/errors.js';
import { silentLogger } from '../contracts/logger.js';
import { openStorage } from '../disk/open-storage.js';
import { toNumber } from '../util/invalid-argument.js';
import { ignoringFailure, releaseAll } from '../util/release.js';
import type { ResolvedOptions } from './config/options.js';
import { builtInChecks } from './health/built-in.js';
import type { HealthMonitor } from './health/monitor.js';
import { type ReplayProgress, why } from './health/why.js';
import { Holdings } from './holdings.js';
import type { LeadershipTask } from './leadership/tasks.js';
import type { Emitter } from './loop/emitter.js';
import { clusterInfo } from './monitoring/cluster-info.js';
import { NodeEnd, warnOfFailure } from './node-end.js';
import { announceStop, concernsLeader, departureMsOf } from './runtime/announce-stop.js';
import { drain } from './runtime/drain.js';
import { loadRuntime, type Runtime } from './runtime/runtime.js';
import { needsStopSnapshot, takeStopSnapshot } from './runtime/stop-snapshot.js';
import { MachineCalls } from './telemetry/machine-calls.js';

const stopTimeoutMs = 5_000;
/** A longer timeout, such as Infinity, could not be divided between the steps of a stop. */
const longestStopMs = 2 ** 31 - 1;
/** How long a leader delays its transfer for queued commands that only it may append. No leader task runs meanwhile. */
const leaderBoundMs = 500;
/** How long a stop waits for a transport that is still starting. */
const transportStartMs = 5_000;
/** A storage that takes longer than this to finish its writes and close is considered stalled. */
const closeTimeoutMs = 30_000;

/** The time limits of one stop, in milliseconds. A `timeoutMs` of 0 makes it abrupt. */
interface StopTimes {
  readonly timeoutMs: number;
  readonly releaseAfterMs: number | undefined;
  /**
   * The caller's limit for leaving the cluster (`leaveOnStop`). Infinite unless the caller has passed `timeoutMs`, so
   * that the default timeout does not cut the removal short.
   */
  readonly leaveMs: number;
}

function stopTimesOf({ graceful = true, timeoutMs: given, releaseAfterMs }: StopOptions): StopTimes {
  const wantedMs = graceful ? toNumber('timeoutMs', given === undefined ? stopTimeoutMs : given) : 0;
  const timeoutMs = Math.min(wantedMs, longestStopMs);
  return {
    timeoutMs,
    // Only a number counts. Converting `false` or an empty environment variable would give 0, and the stop would then
    // release locks that are in use.
    releaseAfterMs: typeof releaseAfterMs === 'number' ? releaseAfterMs : undefined,
    leaveMs: given === undefined ? Number.POSITIVE_INFINITY : timeoutMs,
  };
}

/** @internal */
export function stoppedDuringStart(nodeId: string): RaftError {
  return new RaftError('RAFT_STOPPED', `node ${nodeId} was stopped during its start`);
}

/** Starts and stops a node: opens and closes its components, and keeps the reason for a failure. */
export class Lifecycle<C, R, Q, A> {
  readonly ending = new NodeEnd();
  readonly holdings = new Holdings();
  /** Called once the runtime is assembled, before it receives messages. */
  onLoaded: ((runtime: Runtime<C, R, Q, A>) => void) | null = null;
  /** See `RaftNode.stayMember`. */
  staysMember = false;
  private current: NodeState = 'created';
  private failureReason: RaftError | null = null;
  private loaded: Runtime<C, R, Q, A> | null = null;
  private replay: ReplayProgress | null = null;
  private starting: Promise<void> | null = null;
  private isOpening = false;
  /** Aborts when the start is to wait no longer for its transport. */
  private readonly abandonment = new AbortController();
  private closing: Promise<void> | null = null;
  /** The shutdown after a failure. */
  private shuttingDown: Promise<void> | null = null;
  /** Leader tasks registered before the node was running. */
  private readonly early = new Set<LeadershipTask>();
  private readonly machineCalls: MachineCalls;
  private isStorageClosed = false;
  private startedWall = 0;
  private startedNow = 0;

  constructor(
    private readonly options: ResolvedOptions<C, R, Q, A>,
    private readonly emitter: Emitter,
    private readonly health: HealthMonitor,
  ) {
    this.machineCalls = new MachineCalls(options);
  }

  /** `stopping` as soon as `stop` is called, so that clients go elsewhere while leadership is transferred. */
  get state(): NodeState {
    return this.current === 'running' && this.closing !== null ? 'stopping' : this.current;
  }

  /** Why the node failed; null while it has not. */
  get failure(): RaftError | null {
    return this.failureReason;
  }

  /** Wall-clock milliseconds of the start; 0 before it. */
  get startedAt(): number {
    return this.startedWall;
  }

  get uptimeMs(): number {
    return this.startedWall === 0 ? 0 : this.options.clock.now() - this.startedNow;
  }

  /** The runtime loaded at the start, also after the node has stopped. */
  get runtime(): Runtime<C, R, Q, A> | null {
    return this.loaded;
  }

  /** The runtime while the node participates. A stopped node's last view is stale, so it is not exposed. */
  get live(): Runtime<C, R, Q, A> | null {
    return this.current === 'running' || this.current === 'stopping' ? this.loaded : null;
  }

  /** The runtime of a running node. In any other state, throws the error for the caller. */
  running(): Runtime<C, R, Q, A> {
    if (this.current === 'running' && this.loaded !== null) return this.loaded;
    if (this.current === 'created' || this.current === 'starting') {
      throw new RaftError('RAFT_NOT_STARTED', `node ${this.nodeId} is ${this.current}; await start() first`);
    }
    throw this.stoppedError();
  }

  /** Throws `RAFT_STOPPED` in place of the error that a storage gives because this node has closed it. */
  throwIfClosed(error: unknown): void {
    if (error instanceof RaftError && error.code === 'RAFT_STORAGE_UNAVAILABLE') this.running();
  }

  /** See `RaftNode.onLeadership`. */
  onLeadership(task: LeadershipTask): () => void {
    if (this.current !== 'created' && this.current !== 'starting') return this.running().leaderService.tasks.add(task);
    this.early.add(task);
    return () => {
      this.early.delete(task);
      this.loaded?.leaderService.tasks.remove(task);
    };
  }

  start(): Promise<void> {
    if (this.starting !== null && (this.current === 'starting' || this.current === 'running')) return this.starting;
    if (this.current !== 'created') {
      const message = `node ${this.nodeId} is ${this.current} and cannot be started again; make a new RaftNode`;
      return Promise.reject(new RaftError('RAFT_ALREADY_STARTED', message));
    }
    this.current = 'starting';
    this.isOpening = true;
    this.starting = this.open();
    return this.starting;
  }

  /** Has no effect once `start` or `stop` was called. */
  failStart(error: RaftError): void {
    if (this.current !== 'created') return;
    this.failureReason = error;
    this.current = 'failed';
    this.holdings.fail(this.stoppedError());
    this.emitter.close();
    this.ending.reached(error);
  }

  stop(options?: StopOptions): Promise<void> {
    const stop = (): Promise<void> => {
      try {
        // Validate the options before the stop begins: it cannot be repeated, so it must not fail halfway on an invalid
        // option.
        this.closing ??= this.close(stopTimesOf(options ?? {}));
        return this.closing;
      } catch (error) {
        return Promise.reject(error);
      }
    };
    return this.live?.leaderService.tasks.exemptCaller(stop) ?? stop();
  }

  /**
   * Rejects if the storage does not close in time, which also waits for the state machine. All pending requests are
   * settled by then, and only exiting the process can end either.
   */
  private unlessItHangs(closed: Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = this.options.clock.setTimer(() => {
        this.loaded?.clock.end();
        const pending = this.machineCalls.oldest()?.describe(this.options.clock.now());
        this.emitter.close();
        const waitsForTransport = this.isStorageClosed && this.loaded?.transportUse.isStopping === true;
        const part = waitsForTransport ? 'transport has not stopped' : 'storage has not closed';
        const cause = pending ?? `its ${part} within ${closeTimeoutMs} ms`;
        const what = `node ${this.nodeId} has left the protocol, but ${cause}`;
        reject(new TimeoutError(`${what}. No acknowledged write is lost; terminate the process`));
      }, closeTimeoutMs);
      closed.then(resolve, reject).finally(() => timer.cancel());
    });
  }

  private get nodeId(): string {
    return this.options.nodeId;
  }

  private stoppedError(): RaftError {
    const cause = this.failureReason;
    if (cause === null) return new RaftError('RAFT_STOPPED', `node ${this.nodeId} is ${this.current}`);
    return new RaftError('RAFT_STOPPED', `node ${this.nodeId} has failed: ${cause.message}`, { cause });
  }

  private async open(): Promise<void> {
    const { storage, transport, clock, logger, syncWrites } = this.options;
    // Do not close a storage that failed to open: another node may be using it.
    let isOpen = false;
    let isStarted = false;
    try {
      const { lostWrites } = await openStorage(storage).catch((error: unknown) => {
        throw RaftError.from(error, 'RAFT_STORAGE_UNAVAILABLE');
      });
      isOpen = true;
      const { options, emitter, machineCalls } = this;
      const onHealthChanged = (): void => {
        if (isStarted) this.health.checkSoon();
      };
      this.loaded = await loadRuntime(
        { options, emitter, machineCalls, onHealthChanged, onFailed: (error) => this.fail(error) },
        lostWrites,
        (progress) => {
          this.replay = progress;
        },
      ).catch((error: unknown) => {
        // The state machine's errors have their code by now, and a user's storage may throw plain ones.
        throw RaftError.from(error, 'RAFT_STORAGE_FAILED');
      });
      if (this.failureReason !== null) throw this.failureReason;
      if (this.closing !== null) throw stoppedDuringStart(this.nodeId);
      this.current = 'running';
      this.startedWall = clock.wallNow();
      this.startedNow = clock.now();
      for (const task of this.early) this.loaded.leaderService.tasks.add(task);
      this.onLoaded?.(this.loaded);
      if (!syncWrites) logger.warn({}, 'syncWrites is off: a power cut can lose acknowledged writes');
      await this.loaded.start(this.abandonment.signal);
      if (this.failureReason !== null) throw this.failureReason;
      logger.info({ ...transport.address() }, 'started');
    } catch (error) {
      this.failureReason ??= RaftError.from(error);
      const why = this.failureReason;
      this.current = 'failed';
      this.holdings.fail(this.stoppedError());
      if (isOpen) await (this.shuttingDown ?? this.unlessItHangs(this.shutDown(why))).catch(() => {});
      this.emitter.close();
      this.ending.reached(this.closing !== null && why.code === 'RAFT_STOPPED' ? null : why);
      throw why;
    } finally {
      this.isOpening = false;
    }
    this.emitter.emit('node.started', {});
    isStarted = true;
    this.health.start(this.checks(this.loaded));
  }

  /** See `RaftNode.why`. */
  why(): string {
    const { nodeId, state, failure, replay, loaded: runtime } = this;
    return why({ nodeId, state, failure, replay, runtime });
  }

  private checks(runtime: Runtime<C, R, Q, A>): Readonly<Record<string, HealthProbe>> {
    return builtInChecks({
      ...runtime,
      tlsListeners: this.health.tlsListeners,
      clusterInfo: () => clusterInfo(this.options.clusterId, this.live),
      why: () => this.why(),
    });
  }

  /**
   * Waits for a start in progress, and rejects if it hangs. If that start continues later, it finds the node stopped
   * and closes the storage itself.
   */
  private async startEnded(): Promise<void> {
    const abandon = (): void => this.abandonment.abort(stoppedDuringStart(this.nodeId));
    const timer = this.options.clock.setTimer(abandon, transportStartMs);
    const ended = this.starting!.catch(() => {});
    try {
      // Once the node runs, its start may wait for a snapshot, which takes as long as the state is large.
      await (this.current === 'starting' ? this.unlessItHangs(ended) : ended);
    } catch (error) {
      this.ending.reached(RaftError.from(error));
      throw error;
    } finally {
      timer.cancel();
    }
  }

  private async close(times: StopTimes): Promise<void> {
    await (this.isOpening ? this.startEnded() : this.starting?.catch(() => {}));
    if (this.current === 'created') {
      this.current = 'stopped';
      this.holdings.end(this.stoppedError());
      this.emitter.close();
      this.ending.reached(null);
    }
    const runtime = this.loaded;
    runtime?.store.pace?.hurry();
    const snapshotMs = this.current === 'running' && times.timeoutMs > 0 ? await this.windDown(times) : 0;
    if (this.current !== 'running') {
      // If the node has failed, that shutdown may still be closing the storage.
      await this.shuttingDown;
      return;
    }
    this.current = 'stopping';
    this.holdings.end(this.stoppedError());
    this.health.stop();
    try {
      if (snapshotMs > 0 && runtime!.replayGuard !== null) await takeStopSnapshot(runtime!, snapshotMs);
      await this.unlessItHangs(this.end(runtime!));
      this.ending.reached(null);
    } catch (error) {
      this.ending.reached(RaftError.from(error, 'RAFT_STORAGE_FAILED'));
      throw error;
    }
  }

  /**
   * The graceful phase of a stop. Waits for held locks, leases and jobs, ends the leader tasks, transfers leadership,
   * waits for pending requests, and leaves the cluster. Returns the time that is left for a last snapshot.
   */
  private async windDown({ timeoutMs, releaseAfterMs, leaveMs }: StopTimes): Promise<number> {
    const { clock } = this.options;
    const reason = new RaftError('RAFT_STOPPED', `node ${this.nodeId} is stopping`);
    const handOver = this.holdings.windDown(reason, clock, { timeoutMs, releaseAfterMs });
    if (handOver !== undefined) await handOver;
    if (this.current !== 'running') return 0;
    // Reserve time for the last snapshot. Without a quorum, pending requests would use up the whole timeout.
    const reservedMs = needsStopSnapshot(this.loaded!) ? timeoutMs / 5 : 0;
    const deadline = clock.now() + timeoutMs - reservedMs;
    // The promise rejects only if the node fails meanwhile, which `close` handles.
    await this.loaded!.leaderService.taskDrain.beforeStop(timeoutMs - reservedMs).catch(() => {});
    const passed = this.live?.proposals.leaderBoundPassed(
      Math.min(leaderBoundMs, Math.max(0, deadline - clock.now()) / 2),
    );
    if (passed !== undefined) await passed.catch(() => {});
    const leftMs = deadline - clock.now();
    if (this.current === 'running') await this.transferLeadership(timeoutMs);
    const isRunning = (): boolean => this.current === 'running';
    const snapshotMs = await drain(this.loaded!, clock, { timeoutMs: leftMs, reservedMs }, isRunning);
    await this.depart(timeoutMs, leaveMs);
    return snapshotMs;
  }

  /**
   * Tells the leader that this member is stopping and, with `leaveOnStop`, asks to be removed. This is the last step of
   * the graceful phase, because a removed member can complete no request.
   */
  private async depart(timeoutMs: number, leaveMs: number): Promise<void> {
    const { clock, leaveOnStop } = this.options;
    const leaves = leaveOnStop === true && !this.staysMember;
    if (this.current !== 'running' || !concernsLeader(this.loaded!, leaves)) return;
    const limitMs = departureMsOf(this.loaded!, leaves, timeoutMs, leaveMs);
    const deadline = clock.now() + limitMs;
    await announceStop(this.loaded!, leaves, limitMs, () => this.current === 'running');
    // Another stopping member may have made this one the leader meanwhile.
    if (this.current === 'running' && clock.now() < deadline) await this.transferLeadership(deadline - clock.now());
  }

  private async end(runtime: Runtime<C, R, Q, A>): Promise<void> {
    const closed = releaseAll([
      () => runtime.stop(this.stoppedError()),
      async () => {
        await this.options.storage.close();
        this.isStorageClosed = true;
      },
    ]);
    try {
      await closed.catch(() => {});
      // The transport is stopped first, so its error comes first too.
      await runtime.transportUse.stopped;
      await closed;
    } finally {
      this.current = 'stopped';
      this.emitter.emit('node.stopped', {});
      this.emitter.close();
    }
  }

  /** A graceful stop transfers leadership, so that the others need not wait for an election timeout. */
  private async transferLeadership(timeoutMs: number): Promise<void> {
    if (this.loaded?.replica.leadership === null) return;
    const limit = Math.min(timeoutMs, this.options.electionTimeoutMaxMs);
    await this.loaded!.leaderService.transfers.transferNow(null, limit).catch((error: unknown) => {
      this.options.logger.info({ reason: RaftError.from(error).message }, 'stopping without transferring leadership');
    });
  }

  /** Fail-stop: logs the reason, rejects all pending requests and closes. */
  private fail(error: RaftError): void {
    if (this.current !== 'running' && this.current !== 'starting') return;
    this.failureReason = error;
    this.options.logger.error({ err: error }, 'the node has failed and is stopping');
    if (this.current === 'starting') return;
    this.current = 'failed';
    this.holdings.fail(this.stoppedError());
    this.health.stop();
    const isReported =
      this.options.logger !== silentLogger || this.emitter.listenerCount('node.failed') > 0 || this.ending.isAwaited;
    if (!isReported) warnOfFailure(this.nodeId, error);
    this.emitter.emit('node.failed', { nodeId: this.nodeId, error: error.message });
    this.shuttingDown = this.unlessItHangs(this.shutDown(this.stoppedError()));
    this.abandonment.abort(error);
    // A shutdown that hangs rejects `stop`. The program may never call `stop`, so the rejection is also handled here.
    void this.shuttingDown.catch(() => {}).then(() => this.ending.reached(error));
    this.closing = this.shuttingDown;
  }

  private async shutDown(why: RaftError): Promise<void> {
    await ignoringFailure(() => this.loaded?.stop(why));
    await ignoringFailure(() => this.options.storage.close());
    this.emitter.close();
  }
}
