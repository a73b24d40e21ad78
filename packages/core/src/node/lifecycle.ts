import { type HealthProbe, type NodeState, RaftError, type StopOptions, silentLogger, TimeoutError } from '@raft/base';
import { type Emitter, Holdings, releaseAll, stoppedDuringStart } from '@raft/base/internal';
import { openStorage } from '../disk/open-storage.js';
import { ignoringFailure } from '../util/release.js';
import type { ResolvedOptions } from './config/options.js';
import { builtInChecks } from './health/built-in.js';
import type { HealthMonitor } from './health/monitor.js';
import { type ReplayProgress, why } from './health/why.js';
import type { LeadershipTask } from './leadership/tasks.js';
import { clusterInfo } from './monitoring/cluster-info.js';
import { NodeEnd, warnOfFailure } from './node-end.js';
import { type StoppingNode, type StopTimes, stopTimesOf, windDown } from './runtime/graceful-stop.js';
import { loadRuntime, type Runtime } from './runtime/runtime.js';
import { takeStopSnapshot } from './runtime/stop-snapshot.js';
import { MachineCalls } from './telemetry/machine-calls.js';

/** How long a stop waits for a transport that is still starting. */
const transportStartMs = 5_000;
/** A storage that takes longer than this to finish its writes and close is considered stalled. */
const closeTimeoutMs = 30_000;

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
  /** True until `starting` settles. The node is already `running` while its transport starts. */
  private isOpening = false;
  /** Aborts when the start is to wait no longer for its transport. */
  private readonly abandonment = new AbortController();
  /** What `stop` returns. A stop can begin during the start, and a failure during the stop, so these promises can overlap. */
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
    this.markFailed();
    this.ended(error);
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
      this.markFailed();
      if (isOpen) await (this.shuttingDown ?? this.unlessItHangs(this.shutDown(why))).catch(() => {});
      this.ended(this.closing !== null && why.code === 'RAFT_STOPPED' ? null : why);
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
      this.ended(null);
    }
    const runtime = this.loaded;
    runtime?.store.slicer?.hurry();
    const node: StoppingNode = {
      holdings: this.holdings,
      isRunning: () => this.current === 'running',
      staysMember: () => this.staysMember,
    };
    const snapshotMs = node.isRunning() && times.timeoutMs > 0 ? await windDown(runtime!, node, times) : 0;
    if (this.current !== 'running') {
      // If the node has failed, that shutdown may still be closing the storage.
      await this.shuttingDown;
      return;
    }
    this.current = 'stopping';
    this.holdings.end(this.stoppedError());
    this.health.stop();
    try {
      if (snapshotMs > 0 && runtime!.replayGuard !== null) {
        await takeStopSnapshot(runtime!, times.isLimited ? snapshotMs : undefined);
      }
      await this.unlessItHangs(this.end(runtime!));
      this.ending.reached(null);
    } catch (error) {
      this.ending.reached(RaftError.from(error, 'RAFT_STORAGE_FAILED'));
      throw error;
    }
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

  /** Fail-stop: logs the reason, rejects all pending requests and closes. */
  private fail(error: RaftError): void {
    if (this.current !== 'running' && this.current !== 'starting') return;
    this.failureReason = error;
    this.options.logger.error({ err: error }, 'the node has failed and is stopping');
    if (this.current === 'starting') return;
    this.markFailed();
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

  /** Call it once `failureReason` is set. From now on, calls are rejected, and held locks and jobs are abandoned. */
  private markFailed(): void {
    this.current = 'failed';
    this.holdings.fail(this.stoppedError());
  }

  /** The last step of a node that has never run: no further event is emitted, and `closed` settles. */
  private ended(failure: RaftError | null): void {
    this.emitter.close();
    this.ending.reached(failure);
  }

  private async shutDown(why: RaftError): Promise<void> {
    await ignoringFailure(() => this.loaded?.stop(why));
    await ignoringFailure(() => this.options.storage.close());
    this.emitter.close();
  }
}
