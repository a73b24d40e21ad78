import { type BatchOp, RaftError, type Timer } from '@raft/base';
import { OutcomeList } from '../../disk/outcome-list.js';
import { type PackedReplayRecord, removeReplayRecords, setReplayRecord } from '../../disk/replay-records.js';
import type { LogPosition } from '../../log/terms.js';
import { TimeBudget } from '../../util/time-budget.js';
import type { NodeOptions } from '../context/context.js';
import { type CallOutcome, hashedOutcome } from './own-calls.js';

/**
 * If the last state digest took this many milliseconds or more, the next is postponed to a tick, so that it does not
 * delay a command's result.
 */
const quickDigestMs = 5;

/**
 * A write costs about this much more than it takes, because the log's next sync must flush it too. So once the budget's
 * reserve is spent, records are about `intervalMs` apart.
 */
const hiddenWriteMs = 0.4;
const intervalMs = 10;

/** The `type` of a class's command may be any text, so only this many are told apart. */
const maxTypes = 256;

export interface ReplayRecorderParts {
  readonly options: NodeOptions;
  /** The index of the latest snapshot. */
  snapshotIndex(): number;
  /** The records up to here are no longer needed. */
  removableTo(): number;
  digests(): Readonly<Record<string, string>>;
  onFailure(error: unknown): void;
}

/**
 * Stores the replay records (outcomes and state digests) that `ReplayCheck` compares after a restart. Their writes are not
 * synced. The first command of each type after a snapshot is always hashed, and its caller waits for the write. For the
 * others, digests and writes each have a time budget, and a later batch, a timer or the next tick catches up.
 *
 * Invariant: after the first write, the storage always holds at least one record, because old records are removed only
 * in the batch that writes a new one.
 */
export class ReplayRecorder {
  private readonly outcomes = new OutcomeList();
  /** The types of command since the snapshot at `typesAfter`, each after the name of its state machine. */
  private readonly types = new Set<string>();
  private typesAfter = 0;
  private hasNewType = false;
  /** The newest record, while it lacks its digests. */
  private undigested: PackedReplayRecord | null = null;
  private term = 0;
  /** Records that wait for a write, by index. */
  private readonly waiting = new Map<number, PackedReplayRecord>();
  private writing: Promise<void> | null = null;
  private removedTo = 0;
  private digestMs = 0;
  /** Set while outcomes wait for the budget. */
  private timer: Timer | undefined;
  private readonly digestBudget: TimeBudget;
  private readonly writeBudget: TimeBudget;

  constructor(private readonly parts: ReplayRecorderParts) {
    this.digestBudget = new TimeBudget(parts.options.clock);
    this.writeBudget = new TimeBudget(parts.options.clock);
  }

  add({ index, term }: LogPosition, call: CallOutcome): void {
    const { types } = this;
    if (this.typesAfter !== this.parts.snapshotIndex()) types.clear();
    this.typesAfter = this.parts.snapshotIndex();
    const isNew = types.size < maxTypes && types.size < types.add(call.part + (call.type ?? '')).size;
    this.hasNewType ||= isNew;
    this.outcomes.add(index, isNew ? hashedOutcome(call) : call.outcome);
    this.term = term;
  }

  /**
   * Records the collected outcomes now, unless such writes have used up their time budget. Call it after a batch of
   * entries, before the state changes again. Returns a promise if callers must wait.
   * @param poll calls `record` if no later batch has
   */
  recordSoon(poll: () => void): Promise<void> | undefined {
    if (this.outcomes.isEmpty) return undefined;
    const { clock, heartbeatIntervalMs } = this.parts.options;
    if (!this.hasNewType && !this.mayWrite()) return this.recordLater(poll);
    this.record(this.digestMs < quickDigestMs);
    if (!this.hasNewType) return undefined;
    this.hasNewType = false;
    return new Promise((resolve) => {
      // Reads wait too, and a store that hangs must not keep them waiting.
      const timer = clock.setTimer(resolve, heartbeatIntervalMs);
      void this.written().then(() => resolve(timer.cancel()));
    });
  }

  private mayWrite(): boolean {
    if (!this.writeBudget.hasTime) return false;
    this.writeBudget.charge(hiddenWriteMs);
    return true;
  }

  /** The last batch of a burst has no later one that records it. */
  private recordLater(poll: () => void): undefined {
    this.timer ??= this.parts.options.clock.setTimer(() => {
      this.timer = undefined;
      if (this.mayWrite()) poll();
      else this.recordLater(poll);
    }, intervalMs);
  }

  /**
   * Writes the collected outcomes as a replay record. `mayDigest` allows adding state digests: pass true only if the
   * state is exactly that after the last entry given to `add`.
   */
  record(mayDigest: boolean): void {
    this.cancelTimer();
    if (!this.outcomes.isEmpty) {
      this.undigested = { index: this.outcomes.lastIndex, term: this.term, ...this.outcomes.take() };
      this.waiting.set(this.undigested.index, this.undigested);
    }
    if (this.undigested !== null && mayDigest && this.digestBudget.hasTime) {
      this.waiting.set(this.undigested.index, { ...this.undigested, digests: this.digests() });
      this.undigested = null;
    }
    this.write();
  }

  /**
   * Drops what is not written yet. Call it after a restore, because the entries that a snapshot covers are never
   * replayed.
   */
  forget(): void {
    this.cancelTimer();
    this.outcomes.take();
    this.undigested = null;
    this.waiting.clear();
  }

  /** Resolves when the records so far are written. */
  async written(): Promise<void> {
    while (this.writing !== null) await this.writing;
  }

  private cancelTimer(): void {
    this.timer?.cancel();
    this.timer = undefined;
  }

  private digests(): Readonly<Record<string, string>> {
    const { clock } = this.parts.options;
    const startedAt = clock.now();
    const digests = this.parts.digests();
    this.digestMs = clock.now() - startedAt;
    this.digestBudget.charge(this.digestMs);
    return digests;
  }

  private write(): void {
    if (this.writing !== null || this.waiting.size === 0) return;
    const { options, removableTo, onFailure } = this.parts;
    const ops: BatchOp[] = Array.from(this.waiting.values(), setReplayRecord);
    this.waiting.clear();
    if (removableTo() > this.removedTo) {
      this.removedTo = removableTo();
      ops.unshift(removeReplayRecords(this.removedTo));
    }
    const startedAt = options.clock.now();
    this.writing = options.storage
      .batch(ops)
      .catch((error: unknown) => {
        // `RAFT_STORAGE_UNAVAILABLE` means that nothing was written, as on a full disk. The node can run without the
        // record, so only other errors stop it.
        if (RaftError.from(error).code !== 'RAFT_STORAGE_UNAVAILABLE') onFailure(error);
      })
      .then(() => {
        this.writeBudget.charge(options.clock.now() - startedAt);
        this.writing = null;
        this.write();
      });
  }
}
