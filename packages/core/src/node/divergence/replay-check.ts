import { RaftError } from '@raft/base';
import { rejectedOutcome, succeededOutcome } from '../../disk/outcome-list.js';
import type { ReplayRecord } from '../../disk/replay-records.js';
import type { LogPosition } from '../../log/terms.js';
import { TimeBudget } from '../../util/time-budget.js';
import type { NodeOptions } from '../context/context.js';
import { type CallOutcome, describeCall, hashedOutcome } from './own-calls.js';

const manual = 'see docs/guides/changing-a-state-machine.md#a-start-that-is-refused';
/**
 * The error message for a changed replay lists at most this many kinds of call, such as command types, as possible
 * causes.
 */
const maxNamed = 5;

export interface ReplayCheckParts {
  readonly options: NodeOptions;
  digests(): Readonly<Record<string, string>>;
}

/**
 * A difference that the replay has found: a call had a different outcome than before the restart, or calls produced a
 * different state.
 */
interface Difference {
  readonly what: string;
  readonly index: number;
  readonly call?: CallOutcome | undefined;
}

/**
 * Compares the replay of the log at a start with what the entries did before the restart, and fails the start if the
 * state differs. The last recorded state digest decides whether it does. Calls of the state machine after that digest
 * can be checked only by their outcomes.
 */
export class ReplayCheck {
  /** The last recorded entry. It was applied before, so it is committed. 0 if there is none. */
  readonly through: number;
  private readonly outcomes: Map<number, number>;
  private readonly digests: Map<number, Readonly<Record<string, string>>>;
  private readonly lastDigestAt: number;
  private readonly budget: TimeBudget;
  /** For each state machine, the calls since its digest last matched. An error names them as the possible causes. */
  private readonly suspects = new Map<string, { readonly from: number; readonly calls: Set<string> }>();
  /** For each state machine, the first difference since its digest last matched. */
  private readonly differences = new Map<string, Difference>();
  /**
   * The kinds of call whose results differed before the last recorded digest. If that digest matches, a different
   * result of such a call does not indicate a different state.
   */
  private readonly otherResults = new Set<string>();

  /** @param unrecorded the end of a log that was written without records, as by an earlier release */
  constructor(
    private readonly parts: ReplayCheckParts,
    records: readonly ReplayRecord[],
    private readonly unrecorded: LogPosition | null,
  ) {
    this.through = records.at(-1)?.index ?? 0;
    this.outcomes = new Map(records.flatMap(({ outcomes }) => outcomes));
    this.digests = new Map(records.flatMap(({ index, digests }) => (digests ? [[index, digests]] : [])));
    this.lastDigestAt = records.findLast(({ digests }) => digests !== undefined)?.index ?? 0;
    this.budget = new TimeBudget(parts.options.clock);
  }

  /** Whether the entry dates from before this node kept replay records, so that its original outcome is unknown. */
  isUnrecorded({ index, term }: LogPosition): boolean {
    return this.unrecorded !== null && index <= this.unrecorded.index && term <= this.unrecorded.term;
  }

  wasRejected(index: number): boolean {
    return index <= this.through && this.outcomes.get(index) === rejectedOutcome;
  }

  /** Whether the entry has a recorded outcome, which differs from its outcome in this replay. */
  differs(index: number, call: CallOutcome | undefined): boolean {
    if (index > this.through) return false;
    const before = this.outcomes.get(index);
    if (before === undefined) return false;
    // Without a `call`, core has rejected the command before it reached the state machine.
    if (call === undefined || call.rejection !== undefined) return before !== rejectedOutcome;
    return before !== succeededOutcome && before !== hashedOutcome(call);
  }

  /** Call after every entry, with the result of `differs`. Throws if the replay has changed the state. */
  applied(entry: LogPosition, call: CallOutcome | undefined, differs: boolean): void {
    const { index } = entry;
    if (index > this.through) {
      if (call !== undefined && this.isUnrecorded(entry)) this.checkSurroundings(index, call);
      return;
    }
    if (differs) this.noteOutcome(index, call);
    if (call !== undefined) {
      if (!this.suspects.has(call.part)) this.suspects.set(call.part, { from: index, calls: new Set() });
      const { calls } = this.suspects.get(call.part)!;
      if (calls.size < maxNamed) calls.add(describeCall(call));
    }
    // Only the last recorded state digest decides whether the start fails. Earlier digests help to name the command
    // that caused a difference, and are checked only while the time budget lasts.
    if (index === this.lastDigestAt || (this.digests.has(index) && this.budget.hasTime)) this.checkState(index);
    if (index >= this.lastDigestAt) for (const [part, first] of this.differences) throw this.refusal(part, first);
    if (index < this.through) return;
    this.outcomes.clear();
    this.digests.clear();
  }

  private noteOutcome(index: number, call: CallOutcome | undefined): void {
    if (call === undefined) {
      throw this.refusal(undefined, { what: `a call in entry ${index} is no longer made`, index });
    }
    let change = 'now gives another result';
    if (call.rejection !== undefined) change = `succeeded, and now fails (${call.rejection.message})`;
    else if (this.wasRejected(index)) change = 'was rejected, and now succeeds';
    else {
      const kind = `${call.part} ${describeCall(call)}`;
      if (index <= this.lastDigestAt) this.otherResults.add(kind);
      else if (this.otherResults.has(kind)) return;
    }
    this.note(call.part, { what: `${describeCall(call)} in entry ${index} ${change}`, index, call: { ...call } });
  }

  private note(part: string, difference: Difference): void {
    if (!this.differences.has(part)) this.differences.set(part, difference);
  }

  private checkState(index: number): void {
    const digests = this.budget.spend(() => this.parts.digests());
    for (const [part, before] of Object.entries(this.digests.get(index)!)) {
      if (digests[part] === before) this.differences.delete(part);
      // A state machine that now has no digest is not compared. This lets an application drop its digest for one
      // release, in order to change how it is computed.
      if ((digests[part] ?? before) === before) continue;
      const { from = index, calls = ['a call'] } = this.suspects.get(part) ?? {};
      const where = from === index ? `in entry ${index}` : `in entries ${from} to ${index}`;
      this.note(part, { what: `${[...calls].join(' or ')} ${where} now leaves another state`, index });
    }
    this.suspects.clear();
  }

  /**
   * Checks an entry that has no record. A `ReferenceError` counts as a difference: it far more often means that a
   * preload is missing now than that the command has always failed.
   */
  private checkSurroundings(index: number, call: CallOutcome): void {
    const cause = call.rejection?.cause;
    if (!(cause instanceof Error) || cause.name !== 'ReferenceError') return;
    const what = `${describeCall(call)} in entry ${index} fails with a ReferenceError (${cause.message})`;
    const next = `Provide what the code lacks, such as a preload. If the command has always failed like this, start once with checkReplay off`;
    const message = `${this.parts.options.code.describe(call.part)} cannot replay its log: ${what}. Nothing was changed. ${next}: ${manual}`;
    throw new RaftError('RAFT_STATE_MACHINE_FAILED', message, { cause, details: { index, command: call.type } });
  }

  private refusal(part: string | undefined, { what, index, call }: Difference): RaftError {
    const subject = `${this.parts.options.code.describe(part)} does not replay its log as before`;
    const why =
      'Either its code, its initial state or something that it uses has changed since that entry was first applied, or its snapshot does not restore the same state';
    const next = 'After a change, start the previous code, stop it gracefully, and then start this code';
    return new RaftError(
      'RAFT_STATE_MACHINE_FAILED',
      `${subject}: ${what}. ${why}. Nothing was changed. ${next}. For other ways out, ${manual}`,
      {
        cause: call?.rejection,
        details: { index, ...(call && { command: call.type }), ...(part && { machine: part }) },
      },
    );
  }
}
