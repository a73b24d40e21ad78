import { EntryType, type LogEntry, RaftError } from '@raft/base';
import { isMethod } from '@raft/base/internal';
import { divergedKey } from '../../disk/keys.js';
import { setRecord } from '../../disk/record.js';
import { type ReplayRecord, readReplayRecords, removeReplayRecords } from '../../disk/replay-records.js';
import type { RaftLog } from '../../log/raft-log.js';
import type { LogPosition } from '../../log/terms.js';
import type { Sessions } from '../../sessions/sessions.js';
import type { NodeOptions } from '../context/context.js';
import type { Outcomes } from './outcomes.js';
import { type CallOutcome, keptRejection } from './own-calls.js';
import { ReplayCheck } from './replay-check.js';
import { ReplayRecorder } from './replay-recorder.js';

/**
 * The number of recent barrier entries for which state digests are kept. Members start one after another, so few are
 * needed at a time.
 */
const keptDigests = 16;

/** What the guard needs of `MachineRunner`. It sets the last two functions. */
interface GuardedRunner {
  readonly outcomes: Outcomes;
  takeCall(index: number): CallOutcome | undefined;
  digests(): Readonly<Record<string, string>>;
  wasAppliedBefore: (entry: LogPosition) => boolean;
  wasRejected: (index: number) => boolean;
}

export interface ReplayGuardParts {
  readonly options: NodeOptions;
  readonly runner: GuardedRunner;
  readonly log: RaftLog;
  onFailure(error: unknown): void;
}

/**
 * Keeps a restart with changed application code from altering acknowledged writes.
 *
 * A restart replays the log. If a deploy has changed what a command does, the replay would silently produce a different
 * state. So the guard records each call of the application's code. If there were calls, a pause in them or a
 * graceful stop takes a snapshot, which leaves nothing to replay. After a crash, the replay is compared with the records. See
 * docs/internals/durability.md#changed-code.
 */
export class ReplayGuard {
  /** The last entry that ran the application's code, since the start. */
  lastCallIndex = 0;
  /**
   * Whether the log has a command that the current code would accept, and that stays rejected only because this node
   * has recorded its earlier rejection.
   */
  hasKeptRejection = false;
  private readonly check: ReplayCheck;
  private recorder: ReplayRecorder | null;
  /** True while entries without records are replayed, and so no record may be written: see `applied`. */
  private isHolding = false;
  private writing: Promise<void> | undefined;
  private readonly barrierDigests = new Map<number, Readonly<Record<string, string>>>();

  /** Creates the guard from the stored replay records. Null if a restart replays no application code. */
  static async load(parts: ReplayGuardParts): Promise<ReplayGuard | null> {
    const { storage, code, checkReplay } = parts.options;
    if (!code.isReplayed) return null;
    if (checkReplay) return new ReplayGuard(parts, await readReplayRecords(storage, parts.log));
    // Remove the old records: with `checkReplay` off, the replay may produce a state that they do not match.
    await storage.batch([removeReplayRecords()]);
    return new ReplayGuard(parts, []);
  }

  private constructor(
    private readonly parts: ReplayGuardParts,
    records: readonly ReplayRecord[] | null,
  ) {
    const { options, runner, log, onFailure } = parts;
    const digests = (): Readonly<Record<string, string>> => runner.digests();
    const end = { index: log.lastIndex, term: log.lastTerm };
    this.check = new ReplayCheck({ options, digests }, records ?? [], records === null ? end : null);
    runner.wasRejected = (index) => this.check.wasRejected(index);
    // 0.13.0 kept no records for a class without a digest, so its log may hold acknowledged commands of any type.
    const hasDigest = isMethod(options.stateMachine.digest);
    const snapshotIndex = (): number => log.snapshot?.index ?? 0;
    // The history reads the records of an entry together with that entry.
    const removableTo = (): number => Math.min(snapshotIndex(), Math.max(log.archivedTo, log.start.index));
    const recorderParts = { options, digests, snapshotIndex, removableTo, onFailure };
    this.recorder = options.checkReplay ? new ReplayRecorder(recorderParts) : null;
    runner.wasAppliedBefore = (entry) =>
      entry.index <= this.check.through || (hasDigest && this.check.isUnrecorded(entry));
  }

  /** The entries up to here are replayed and checked before the node takes part in its cluster. */
  get checksThrough(): number {
    return this.check.through;
  }

  /** Call after every entry. Throws if its replay has changed the state. */
  applied(entry: LogEntry, sessions: Pick<Sessions<unknown>, 'dropResponse'>): void {
    const call = this.parts.runner.takeCall(entry.index);
    const differs = this.check.differs(entry.index, call);
    if (differs) {
      // The replay gave a different outcome. A retry or the change feed must not show it, because the caller got the
      // original.
      const wasRejected = this.check.wasRejected(entry.index);
      if (entry.type === EntryType.session) sessions.dropResponse(entry, wasRejected ? 'rejected' : 'lost');
      if (wasRejected) this.parts.runner.outcomes.rejection(entry.index);
    }
    this.check.applied(entry, call, differs);
    // Write no replay record while replaying entries that have none. Once one record exists, the next start assumes
    // that every entry has one.
    this.isHolding = this.check.isUnrecorded(entry);
    if (entry.type === EntryType.barrier && entry.data.length > 0) this.keepDigests(entry.index);
    if (call === undefined) return;
    this.hasKeptRejection ||= call.rejection === keptRejection;
    this.lastCallIndex = entry.index;
    if (entry.index > this.check.through) this.recorder?.add(entry, call);
  }

  /**
   * Starts storing the outcomes of the entries just applied. Call it after each batch. If it returns a promise, the
   * callers must not get their results until that has resolved.
   */
  batchApplied(applier: { readonly isIdle: boolean }): Promise<void> | undefined {
    return this.isHolding ? undefined : this.recorder?.recordSoon(() => this.poll(applier.isIdle));
  }

  /**
   * Stores the outcomes that are not recorded yet. A state digest is added only if `isIdle`, meaning that no entry is
   * being applied. Call it on every tick.
   */
  poll(isIdle: boolean): void {
    if (this.isHolding) return;
    try {
      this.recorder?.record(isIdle);
    } catch (error) {
      this.parts.onFailure(RaftError.from(error, 'RAFT_STATE_MACHINE_FAILED'));
    }
  }

  /** The digests at a barrier of `CatchUpCheck`; undefined until it is applied. */
  digestsAt(index: number): Readonly<Record<string, string>> | undefined {
    return this.barrierDigests.get(index);
  }

  private keepDigests(index: number): void {
    if (index <= this.check.through) return;
    this.barrierDigests.set(index, this.parts.runner.digests());
    if (this.barrierDigests.size > keptDigests) this.barrierDigests.delete(this.barrierDigests.keys().next().value!);
  }

  restored(): void {
    this.recorder?.forget();
  }

  /**
   * This node's state differs from the majority's. Makes the next start fetch the majority's state: see
   * `StoredStateReader`.
   */
  diverged(): void {
    const { recorder } = this;
    this.recorder = null;
    recorder?.forget();
    const { options, onFailure } = this.parts;
    const mark = (): Promise<void> =>
      options.storage.batch([removeReplayRecords(), setRecord(divergedKey, true)], { sync: true });
    this.writing ??= (recorder?.written() ?? Promise.resolve()).then(mark).catch(onFailure);
  }

  /** Writes the remaining replay records, and waits for those writes. Call it after the applier has stopped. */
  async stop(): Promise<void> {
    this.poll(false);
    await Promise.all([this.writing, this.recorder?.written()]);
  }
}
