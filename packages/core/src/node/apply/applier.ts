import type { Codec, SnapshotMetadata, StateMachine } from '@raft/base';
import { type EntryBlock, EntryType, type LogEntry, RaftError } from '@raft/base';
import { isPromiseLike, sharesMemory } from '@raft/base/internal';
import type { DurableLog } from '../../disk/durable-log.js';
import type { StoredSnapshot } from '../../disk/snapshot-store.js';
import type { RaftLog } from '../../log/raft-log.js';
import type { Rejection } from '../../sessions/rejection.js';
import type { Sessions } from '../../sessions/sessions.js';
import type { ReplayGuard } from '../divergence/replay-guard.js';
import type { StateHashes } from '../divergence/state-hashes.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { slowCallMs } from '../telemetry/slow-calls.js';
import type { Proposals } from '../writes/proposals.js';
import { ApplyTimer } from './apply-timer.js';
import { type Capture, Capturer, type Position } from './capturer.js';
import { withDiskAdvice } from './disk-advice.js';
import { resultAtOf } from './machine-errors.js';
import type { MachineRunner } from './machine-runner.js';
import { Restorer } from './restorer.js';

/** How long applying may block the event loop before it yields to timers and sockets. */
const sliceMs = 10;
const maxEntries = 4_096;
const maxBytes = 4 * 1024 * 1024;

const kindOf = ({ type }: LogEntry): 'entry' | 'command' => (type === EntryType.control ? 'entry' : 'command');

interface CaptureRequest {
  readonly isCheckpoint: boolean;
  readonly isWanted: (index: number) => boolean;
  readonly resolve: (capture: Capture | null) => void;
  readonly reject: (error: unknown) => void;
}

export interface ApplierParts<C, R, Q, A>
  extends ContextWith<'store' | 'applied' | 'instrumentation' | 'machineCalls'> {
  readonly stateMachine: StateMachine<C, R, Q, A>;
  readonly codec: Codec<C>;
  readonly durable: Pick<DurableLog, 'read'>;
  readonly runner: MachineRunner<C, R>;
  readonly replayGuard?: Pick<ReplayGuard, 'applied' | 'batchApplied' | 'restored'> | null;
  readonly log: RaftLog;
  readonly sessions: Sessions<R>;
  readonly proposals: Proposals<R>;
  readonly stateHashes: StateHashes;
  /**
   * Whether only the log cache refers to the blocks up to `index`. If so, the state machine may get their bytes without
   * a copy. Default: never.
   */
  mayLend?(index: number): boolean;
  onApplied(index: number): void;
  onRestored(snapshot: SnapshotMetadata): void;
}

/**
 * The only caller of `apply`, `snapshot` and `restore`: one at a time, in log order. It also resolves the callers'
 * promises, in the same order.
 */
export class Applier<C, R, Q, A> {
  private readonly timer: ApplyTimer;
  private target = 0;
  /** A persistent state machine has already applied the entries up to this index, and only the sessions replay them. */
  private machineApplied = 0;
  private captures: CaptureRequest[] = [];
  private readonly tasks: (() => Promise<void>)[] = [];
  private running: Promise<void> | null = null;
  /** An apply, capture or restore is in progress: synchronously, or in `running`. */
  private busy = false;
  private stopped = false;
  /** Set by `finish`: entries that are committed from then on are not applied. */
  private isFinishing = false;
  private readonly capturer: Capturer;
  private readonly restorer: Restorer<C, R>;
  private yieldsAt = 0;
  /** After waiting for queries, the applier keeps readers out until this time; 0 when it has not waited. */
  private exclusiveUntil = 0;
  private clusterTime = 0;

  constructor(private readonly parts: ApplierParts<C, R, Q, A>) {
    this.capturer = new Capturer(parts);
    this.restorer = new Restorer(parts, this.capturer, () => this.stopped);
    this.timer = new ApplyTimer(parts.clock);
  }

  /**
   * Milliseconds spent applying entries since the last snapshot was captured or restored. A restart would need about as
   * long to replay them.
   */
  get replayMs(): number {
    return this.timer.busyMs;
  }

  /** A number that grows with each applied entry, and while a capture reads a state into memory. */
  get progress(): number {
    return this.parts.applied.current + this.capturer.partsReadAhead;
  }

  /** Sets the starting point: the applied index, and the state machine's `lastApplied`. */
  startAt(index: number, clusterTime: number, machineApplied: number): void {
    this.target = index;
    this.machineApplied = machineApplied;
    this.parts.stateHashes.startAt(index, machineApplied > index);
    this.clusterTime = clusterTime;
    this.parts.runner.outcomes.startAfter(index);
    this.parts.runner.changedAt = Math.max(index, machineApplied);
    this.parts.runner.readWakeTime();
    this.parts.applied.advance(index);
  }

  /** The state machine is exactly at the applied index, and nothing is changing it. */
  get isIdle(): boolean {
    return !this.busy && !this.stopped && this.parts.applied.current >= this.machineApplied;
  }

  /** Applies the entries up to `index`, which must be committed and durable on this node. */
  applyTo(index: number): void {
    if (index <= this.target || this.isFinishing) return;
    this.target = index;
    this.parts.proposals.committed(index);
    this.run();
  }

  /** Resolves when no work is left, or the applier has stopped. */
  async idle(): Promise<void> {
    while (this.running !== null) await this.running;
  }

  /** Applies what is known to be committed, and no later entry. The state can still be captured. */
  finish(): Promise<void> {
    this.isFinishing = true;
    return this.idle();
  }

  /** Rejects a capture that is waiting for the state machine's `snapshot()`, so that `stop` need not wait for it. */
  abandonCapture(): void {
    this.capturer.abandon?.();
  }

  /** A snapshot is about to replace the log; `restoreFrom` follows. */
  holdForRestore(): void {
    this.restorer.isInstalling = true;
  }

  /** Replaces the state machine's state with an installed snapshot. */
  restoreFrom(snapshot: StoredSnapshot): void {
    this.restorer.installed(snapshot);
    this.target = Math.max(this.target, snapshot.metadata.index);
    this.run();
  }

  /** Captures the state between two applies; null if `isWanted` rejects the applied index at that time. */
  capture(isWanted: (index: number) => boolean, isCheckpoint = false): Promise<Capture | null> {
    return new Promise((resolve, reject) => {
      if (this.stopped) throw new RaftError('RAFT_STOPPED', 'the node is stopping');
      this.captures.push({ isCheckpoint, isWanted, resolve, reject });
      this.run();
    });
  }

  /** Runs `task` between two applies, while no query runs. It must not reject. A stop drops a task that has not begun. */
  betweenEntries(task: () => Promise<void>): void {
    this.tasks.push(task);
    this.run();
  }

  /** Starts no new work, and resolves when the current work has finished. */
  async stop(): Promise<void> {
    this.stopped = true;
    for (const { reject } of this.captures) reject(new RaftError('RAFT_STOPPED', 'the node is stopping'));
    this.captures = [];
    this.parts.applied.stopWaiting();
    this.capturer.stop();
    await this.running;
  }

  private get hasWork(): boolean {
    if (this.stopped) return false;
    if (this.restorer.holdsEntries) return this.restorer.pending !== null;
    return this.hasRequests || this.parts.applied.current < this.target;
  }

  private get hasRequests(): boolean {
    return this.captures.length > 0 || this.tasks.length > 0;
  }

  private run(): void {
    if (this.busy || !this.hasWork) return;
    this.busy = true;
    let rest: Promise<void> | undefined;
    try {
      rest = this.applyAtOnce();
    } catch (error) {
      this.fail(error);
    }
    if (rest === undefined && !this.hasWork) {
      this.busy = false;
      return;
    }
    this.running = this.work(rest)
      .catch((error: unknown) => this.fail(error))
      .finally(() => {
        this.running = null;
        this.busy = false;
        this.run();
      });
  }

  private fail(error: unknown): void {
    this.stopped = true;
    this.parts.onFailure(RaftError.from(withDiskAdvice(error), 'RAFT_STATE_MACHINE_FAILED'));
  }

  /**
   * Fast path without promises, for cached entries and a synchronous state machine. Returns a promise for the rest of a
   * block whose results must be awaited. `work` handles everything else.
   */
  private applyAtOnce(): Promise<void> | undefined {
    const { clock, applied, log } = this.parts;
    const until = clock.now() + sliceMs;
    while (this.hasWork && !this.restorer.holdsEntries && !this.hasRequests && !applied.hasQueries) {
      const block = log.cache.holding(applied.current + 1);
      if (block === undefined) return undefined;
      const rest = this.applyBlock(block, this.target);
      if (rest !== undefined || clock.now() >= until) return rest;
    }
    return undefined;
  }

  private async work(first: Promise<void> | undefined): Promise<void> {
    await first;
    this.yieldsAt = this.parts.clock.now() + sliceMs;
    while (this.hasWork) {
      if (this.restorer.pending !== null) await this.restorer.restore((snapshot) => this.restored(snapshot));
      else if (this.captures.length > 0) await this.captureNow();
      else if (this.tasks.length > 0) await this.runTask(this.tasks.shift()!);
      else await this.applyNext();
      await this.yieldIfDue();
    }
  }

  private async runTask(task: () => Promise<void>): Promise<void> {
    const { applied } = this.parts;
    await applied.holdAfterQueries();
    if (!this.stopped) await this.parts.machineCalls.track('tryVersionChange', task());
    applied.advance(applied.current);
  }

  /** Yields to the event loop after each time slice, so that heartbeats are not delayed. */
  private async yieldIfDue(): Promise<void> {
    const { clock } = this.parts;
    if (clock.now() < this.yieldsAt) return;
    await new Promise<void>((resolve) => clock.defer(resolve));
    this.yieldsAt = clock.now() + sliceMs;
  }

  /**
   * Waits for the running queries. The applier then keeps new ones out in proportion to its wait, so that neither
   * slow queries nor writes starve the other.
   */
  private async waitForQueries(): Promise<void> {
    const { applied, clock } = this.parts;
    const since = clock.now();
    await applied.holdAfterQueries();
    const now = clock.now();
    this.exclusiveUntil = now + applied.applierFactor * (now - since);
    this.timer.resume();
  }

  /** The next blocks of entries to apply. They come from the log cache, or from the disk if they were evicted. */
  private async nextBlocks(): Promise<readonly EntryBlock[]> {
    const { applied, log, durable } = this.parts;
    const next = applied.current + 1;
    const cached = log.cache.from(next, maxEntries, maxBytes);
    if (cached !== undefined) return cached;
    const blocks = await durable.read(next, maxEntries, maxBytes);
    if (blocks.length > 0 || this.restorer.holdsEntries || this.stopped) return blocks;
    throw new RaftError('RAFT_LOG_INCONSISTENT', `entry ${next} is committed but missing from the log`);
  }

  /**
   * Fetches the next blocks, and applies them up to the commit target as it was before the fetch.
   *
   * A block can also hold uncommitted entries. Suppose that it has entries 1 and 2, and only 1 is committed. While 1 is
   * applied, a new leader may replace 2 and commit its own entry. Following the new target would apply the stale entry
   * 2.
   */
  private async applyNext(): Promise<void> {
    const limit = this.target;
    for (const block of await this.nextBlocks()) {
      while (this.parts.applied.current < Math.min(block.lastIndex, limit)) {
        if (this.parts.applied.hasQueries && !this.stopped) await this.waitForQueries();
        if (this.stopped || this.restorer.holdsEntries) return;
        await this.applyBlock(block, limit);
        await this.yieldIfDue();
      }
    }
  }

  /**
   * Applies the due entries of `block`, up to `limit` or the next state hash. Returns a promise only if there is
   * something to await.
   */
  private applyBlock(block: EntryBlock, limit: number): Promise<void> | undefined {
    const { applied, stateHashes } = this.parts;
    const last = Math.min(block.lastIndex, limit, Math.max(stateHashes.next, applied.current + 1));
    const first = Math.max(block.firstIndex, applied.current + 1);
    const entries = this.entriesOf(block, first, last);
    stateHashes.applying(block, first, last);
    const results: (R | Rejection)[] = [];
    this.parts.instrumentation.applying(block);
    this.timer.beginSlice();
    for (const entry of entries) {
      const result = this.applyEntry(entry);
      if (isPromiseLike(result) || this.timer.isOverdue) return this.applyRest(block, entries, results, result);
      results.push(result);
    }
    return this.done(block, entries, results);
  }

  /**
   * The entries of `block` to pass to the state machine. With a custom codec, the state machine may modify their bytes.
   * So it gets copies, unless the block is committed and durable and no outgoing message refers to it.
   */
  private entriesOf(block: EntryBlock, first: number, last: number): readonly LogEntry[] {
    if (!sharesMemory(this.parts.codec)) return block.entries(first, last);
    const mayLend = block.lastIndex <= this.target && this.parts.mayLend?.(block.lastIndex) === true;
    return mayLend ? block.lend(first, last) : block.entries(first, last, true);
  }

  /**
   * Applies the rest of a block after an entry has returned a promise or the time slice has run out. Readers are
   * blocked while an entry's promise is pending, so they never see a half-applied entry.
   */
  private async applyRest(
    block: EntryBlock,
    entries: readonly LogEntry[],
    results: (R | Rejection)[],
    pending: R | Rejection | Promise<R | Rejection>,
  ): Promise<void> {
    const { applied, clock } = this.parts;
    let from = 0;
    const notify = (): Promise<void> | undefined => {
      const finished = entries.slice(from, from + results.length);
      from += finished.length;
      return finished.length > 0 ? this.done(block, finished, results.splice(0)) : undefined;
    };
    for (let next = pending; ; next = this.applyEntry(entries[from + results.length]!)) {
      if (isPromiseLike(next)) {
        applied.hold();
        results.push(await next);
        this.timer.entryEnded('asynchronous');
        this.parts.runner.forgetCommand();
        const recorded = notify();
        if (recorded !== undefined) await recorded;
        this.timer.resume();
      } else results.push(next);
      if (from + results.length === entries.length) break;
      if (this.timer.isOverdue) {
        await notify();
        await new Promise<void>((resolve) => clock.defer(resolve));
        this.timer.beginSlice();
      }
      if (applied.hasQueries && !this.stopped) await this.waitForQueries();
      if (this.stopped) break;
    }
    return notify();
  }

  /** Ends a batch of entries. Returns a promise if their results must wait for a replay record. */
  private done(
    block: EntryBlock,
    entries: readonly LogEntry[],
    results: readonly (R | Rejection)[],
  ): Promise<void> | undefined {
    this.parts.runner.readWakeTime();
    const recorded = this.parts.replayGuard?.batchApplied(this);
    if (recorded === undefined) return void this.deliver(block, entries, results);
    this.parts.applied.hold();
    return recorded.then(() => this.deliver(block, entries, results));
  }

  /** Delivers the results to callers, and wakes those that wait for the index. */
  private deliver(block: EntryBlock, entries: readonly LogEntry[], results: readonly (R | Rejection)[]): void {
    const { applied, proposals, instrumentation, stateHashes, clock, onApplied } = this.parts;
    const first = entries[0]!.index;
    const last = entries.at(-1)!.index;
    this.clusterTime = block.clusterTime;
    instrumentation.applied(block, first, last);
    if (first > this.machineApplied) stateHashes.applied(entries.at(-1)!, results.at(-1));
    else stateHashes.startAt(last, true);
    proposals.applied(first, block.term, results, this.timer.takeDurations(), this.timer);
    if (this.exclusiveUntil > 0 && (last >= this.target || clock.now() >= this.exclusiveUntil)) this.exclusiveUntil = 0;
    if (this.exclusiveUntil > 0) applied.advanceHeld(last);
    else applied.advance(last);
    onApplied(last);
  }

  private applyEntry(entry: LogEntry): R | Rejection | Promise<R | Rejection> {
    const { replayGuard, sessions, runner, machineCalls } = this.parts;
    const result = this.runEntry(entry);
    if (!isPromiseLike(result)) {
      replayGuard?.applied(entry, sessions);
      const ms = this.timer.entryEnded('synchronous');
      if (ms >= slowCallMs && runner.changedAt === entry.index) {
        machineCalls.slow.add({ kind: kindOf(entry), ...runner.detailsOf(entry) }, ms, ms);
      }
      runner.forgetCommand();
      return result;
    }
    if (!replayGuard) return result;
    return result.then((value) => {
      replayGuard.applied(entry, sessions);
      return value;
    });
  }

  private runEntry(entry: LogEntry): R | Rejection | Promise<R | Rejection> {
    this.parts.sessions.expire(entry);
    if (entry.index <= this.machineApplied) return this.replayEntry(entry);
    const { runner } = this.parts;
    runner.outcomes.begin(entry.index);
    if (entry.type === EntryType.normal) return this.applyCommand(entry.data, entry);
    if (entry.type === EntryType.control) return this.tracked(entry, runner.applyControl(entry)) as R | Promise<R>;
    if (entry.type !== EntryType.session) return undefined as R;
    // Returns a `DeduplicationResult` instead of an `R`; the session proposer unwraps it.
    return this.parts.sessions.apply(entry, this.applyCommand) as R | Promise<R>;
  }

  private readonly applyCommand = (data: Uint8Array, entry: LogEntry): R | Rejection | Promise<R | Rejection> =>
    this.tracked(entry, this.parts.runner.applyCommand(entry, data));

  private tracked<T>(entry: LogEntry, result: T): T {
    if (isPromiseLike(result)) this.track(entry, result);
    return result;
  }

  private track(entry: LogEntry, result: PromiseLike<unknown>): void {
    const { machineCalls, runner } = this.parts;
    const end = machineCalls.begin(kindOf(entry), this.timer.now, () => runner.detailsOf(entry));
    result.then(end, end);
  }

  private replayEntry(entry: LogEntry): R | Promise<R> {
    const { sessions, stateMachine, runner } = this.parts;
    runner.outcomes.startAfter(entry.index);
    if (entry.type === EntryType.control) runner.replayControl(entry);
    if (entry.type !== EntryType.session) return undefined as R;
    return sessions.replay(entry, resultAtOf(stateMachine)) as Promise<R>;
  }

  /** Continues after the entries that the restored snapshot covers. */
  private restored(snapshot: SnapshotMetadata): void {
    const { applied, proposals, onRestored } = this.parts;
    this.machineApplied = 0;
    this.timer.busyMs = 0;
    this.clusterTime = snapshot.clusterTime;
    proposals.skipped(snapshot.index);
    applied.advance(snapshot.index);
    onRestored(snapshot);
  }

  private checkpoint(position: Position): Promise<Capture> {
    return this.capturer.checkpoint(position).catch((error: unknown) => {
      this.fail(error);
      throw new RaftError('RAFT_STOPPED', 'the node has failed', { cause: error });
    });
  }

  private async captureNow(): Promise<void> {
    const { applied, log } = this.parts;
    const requests = this.captures;
    this.captures = [];
    for (const { isCheckpoint, isWanted, resolve, reject } of requests) {
      try {
        const index = applied.current;
        if (!isWanted(index)) {
          resolve(null);
          continue;
        }
        if (index < this.machineApplied) {
          throw new RaftError('RAFT_SNAPSHOT_FAILED', 'the corrupt log is still being repaired: try again later');
        }
        const position = { index, term: log.termAt(index)!, clusterTime: this.clusterTime };
        this.timer.busyMs = 0;
        const capture = await (isCheckpoint ? this.checkpoint(position) : this.capturer.snapshot(position));
        resolve(capture);
        if (!this.stopped) await capture.released;
      } catch (error) {
        reject(error);
      }
    }
  }
}
