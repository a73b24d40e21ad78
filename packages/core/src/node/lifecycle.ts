import type { HealthProbe } from '../api/health.js';
import type { NodeState, StopOptions } from '../api/types.js';
import { RaftError, TimeoutError } from '../contracts/errors.js';
import { openStorage } from '../disk/open-storage.js';
import type { ResolvedOptions } from './config/options.js';
import { builtInChecks } from './health/built-in.js';
import type { HealthMonitor } from './health/monitor.js';
import { why } from './health/why.js';
import type { LeadershipTask } from './leadership/tasks.js';
import type { Emitter } from './loop/emitter.js';
import { clusterInfo } from './monitoring/cluster-info.js';
import { loadRuntime, type Runtime } from './runtime/runtime.js';

const stopTimeoutMs = 5_000;
/** A storage that takes longer than this to end what is under way and to close is taken for one that hangs. */
const closeTimeoutMs = 30_000;

/** How a node begins and ends: opens its parts, closes them again, and keeps the reason when it could not go on. */
export class Lifecycle<C, R, Q, A> {
  private current: NodeState = 'created';
  private failureReason: RaftError | null = null;
  private loaded: Runtime<C, R, Q, A> | null = null;
  private starting: Promise<void> | null = null;
  private closing: Promise<void> | null = null;
  /** The end of a node that has failed. */
  private shuttingDown: Promise<void> | null = null;
  /** Work for a leader that was given to the node before it ran. */
  private readonly early = new Set<LeadershipTask>();
  private startedWall = 0;
  private startedNow = 0;

  constructor(
    private readonly options: ResolvedOptions<C, R, Q, A>,
    private readonly emitter: Emitter,
    private readonly health: HealthMonitor,
  ) {}

  /** `stopping` from the call of `stop` on: nobody should send anything here while leadership is handed over. */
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

  /** What was loaded at the start, also after the end. */
  get runtime(): Runtime<C, R, Q, A> | null {
    return this.loaded;
  }

  /** The runtime while it takes part: what a node that has ended last believed is nobody's business. */
  get live(): Runtime<C, R, Q, A> | null {
    return this.current === 'running' || this.current === 'stopping' ? this.loaded : null;
  }

  /** The runtime of a node that runs; anything else throws what the caller has to know. */
  running(): Runtime<C, R, Q, A> {
    if (this.current === 'running' && this.loaded !== null) return this.loaded;
    if (this.current === 'created' || this.current === 'starting') {
      throw new RaftError('RAFT_NOT_STARTED', `node ${this.nodeId} is ${this.current}; await start() first`);
    }
    throw this.stoppedError();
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
    this.starting = this.open();
    return this.starting;
  }

  stop({ graceful = true, timeoutMs = stopTimeoutMs }: StopOptions = {}): Promise<void> {
    this.closing ??= this.close(graceful ? timeoutMs : 0);
    return this.closing;
  }

  /** Everything that waits for the node is settled by now; only the process itself can end a storage that hangs. */
  private unlessItHangs(closed: Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = this.options.clock.setTimer(() => {
        this.loaded?.clock.end();
        const what = `node ${this.nodeId} has left the protocol, but its storage has not closed within ${closeTimeoutMs} ms`;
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
    // What did not open is not this node's to close: another one may be using it.
    let isOpen = false;
    let isStarted = false;
    try {
      const { lostWrites } = await openStorage(storage).catch((error: unknown) => {
        throw RaftError.from(error, 'RAFT_STORAGE_UNAVAILABLE');
      });
      isOpen = true;
      const { options, emitter } = this;
      const onHealthChanged = (): void => {
        if (isStarted) this.health.checkSoon();
      };
      this.loaded = await loadRuntime(
        { options, emitter, onHealthChanged, onFailed: (error) => this.fail(error) },
        lostWrites,
      );
      if (this.closing !== null)
        throw new RaftError('RAFT_STOPPED', `node ${this.nodeId} was stopped during its start`);
      this.current = 'running';
      this.startedWall = clock.wallNow();
      this.startedNow = clock.now();
      for (const task of this.early) this.loaded.leaderService.tasks.add(task);
      if (!syncWrites) logger.warn({}, 'syncWrites is off: a power cut can lose acknowledged writes');
      await this.loaded.start();
    } catch (error) {
      this.failureReason ??= RaftError.from(error);
      const why = this.failureReason;
      this.current = 'failed';
      await this.loaded?.stop(why).catch(() => {});
      if (isOpen) await storage.close().catch(() => {});
      this.emitter.close();
      throw why;
    }
    logger.info({ ...transport.address() }, 'started');
    this.emitter.emit('node.started', {});
    isStarted = true;
    this.health.start(this.checks(this.loaded));
  }

  /** Why this node is not ready, does not lead or refuses writes, and what to do next. */
  why(): string {
    const { nodeId, state, failure, loaded: runtime } = this;
    return why({ nodeId, state, failure, runtime });
  }

  private checks(runtime: Runtime<C, R, Q, A>): Readonly<Record<string, HealthProbe>> {
    const { options } = this;
    return builtInChecks({
      options,
      runtime,
      clusterInfo: () => clusterInfo(options.clusterId, this.live),
      why: () => this.why(),
    });
  }

  private async close(drainMs: number): Promise<void> {
    await this.starting?.catch(() => {});
    if (this.current === 'created') {
      this.current = 'stopped';
      this.emitter.close();
    }
    if (this.current !== 'running') return;
    const runtime = this.loaded;
    if (drainMs > 0) await this.handOver(drainMs);
    if (drainMs > 0) await this.drain(drainMs);
    if (this.current !== 'running') {
      // It failed meanwhile: it is stopped when that has closed everything.
      await this.shuttingDown;
      return;
    }
    this.current = 'stopping';
    this.health.stop();
    await this.unlessItHangs(this.end(runtime!));
  }

  private async end(runtime: Runtime<C, R, Q, A>): Promise<void> {
    await runtime.stop(this.stoppedError());
    await this.options.storage.close();
    this.current = 'stopped';
    this.emitter.emit('node.stopped', {});
    this.emitter.close();
  }

  /** A leader that leaves on purpose does not make the others wait for an election timeout. */
  private async handOver(timeoutMs: number): Promise<void> {
    if (this.loaded?.replica.leadership === null) return;
    const limit = Math.min(timeoutMs, this.options.electionTimeoutMaxMs);
    await this.loaded!.leaderService.transfers.transfer(null, limit).catch((error: unknown) => {
      this.options.logger.info({ err: error }, 'stopping without transferring leadership');
    });
  }

  /** Waits for the calls that are under way. */
  private async drain(timeoutMs: number): Promise<void> {
    const { clock } = this.options;
    const until = clock.now() + timeoutMs;
    this.loaded!.calls.awaitNoMore();
    while (this.current === 'running' && this.loaded!.calls.awaited > 0 && clock.now() < until) {
      await new Promise<void>((resolve) => clock.setTimer(resolve, 10));
    }
  }

  /** The node cannot go on: it says why, settles everything and closes. */
  private fail(error: RaftError): void {
    if (this.current !== 'running' && this.current !== 'starting') return;
    this.failureReason = error;
    this.options.logger.error({ err: error }, 'the node has failed and is stopping');
    if (this.current === 'starting') return;
    this.current = 'failed';
    this.health.stop();
    this.emitter.emit('node.failed', { nodeId: this.nodeId, error: error.message });
    this.shuttingDown = this.unlessItHangs(this.shutDown());
    // Whoever calls `stop` is told; there may be nobody.
    this.shuttingDown.catch(() => {});
    this.closing = this.shuttingDown;
  }

  private async shutDown(): Promise<void> {
    const { storage } = this.options;
    await this.loaded?.stop(this.stoppedError()).catch(() => {});
    await storage.close().catch(() => {});
    this.emitter.close();
  }
}
