import { RaftError } from '../../contracts/errors.js';
import type { ReplayRecord } from '../../disk/replay-records.js';
import type { LogPosition } from '../../log/terms.js';
import { TimeBudget } from '../../util/time-budget.js';
import type { NodeOptions } from '../context/context.js';
import { type CallOutcome, describeCall, rejectedOutcome } from './own-calls.js';

const manual = 'see docs/guides/state-machines.md#a-start-that-is-refused';
/** A message names at most this many kinds of call. */
const maxNamed = 5;

export interface ReplayCheckParts {
  readonly options: NodeOptions;
  digests(): Readonly<Record<string, string>>;
}

/**
 * Compares the replay of the log at a start with what the entries did before the restart. A difference means that the code,
 * or something that it uses, has changed, and that the replay would undo what was acknowledged.
 */
export class ReplayCheck {
  /** The last recorded entry. It was applied before, so it is committed. 0 if there is none. */
  readonly through: number;
  private readonly outcomes: Map<number, number>;
  private readonly digests: Map<number, Readonly<Record<string, string>>>;
  private readonly lastDigestAt: number;
  private readonly budget: TimeBudget;
  /** By part, the calls since its digest last matched. An error names them as the possible causes. */
  private readonly suspects = new Map<string, { readonly from: number; readonly calls: Set<string> }>();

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

  /** Whether the entry was in the log before any record was written. */
  isUnrecorded({ index, term }: LogPosition): boolean {
    return this.unrecorded !== null && index <= this.unrecorded.index && term <= this.unrecorded.term;
  }

  /** Call after every entry. Throws if it did something else than before. */
  applied(entry: LogPosition, call: CallOutcome | undefined): void {
    const { index } = entry;
    if (index > this.through) {
      if (call !== undefined && this.isUnrecorded(entry)) this.checkSurroundings(index, call);
      return;
    }
    this.checkOutcome(index, call);
    if (call !== undefined) {
      if (!this.suspects.has(call.part)) this.suspects.set(call.part, { from: index, calls: new Set() });
      const { calls } = this.suspects.get(call.part)!;
      if (calls.size < maxNamed) calls.add(describeCall(call));
    }
    // Only the last digest decides. The others narrow the difference down to a command, as far as time allows.
    if (index === this.lastDigestAt || (this.digests.has(index) && this.budget.hasTime)) this.checkState(index);
    if (index < this.through) return;
    this.outcomes.clear();
    this.digests.clear();
  }

  private checkOutcome(index: number, call: CallOutcome | undefined): void {
    const before = this.outcomes.get(index);
    if (before === undefined || before === call?.outcome) return;
    const subject = call === undefined ? 'a call' : describeCall(call);
    let change = 'now gives another result';
    if (call === undefined) change = 'is no longer made';
    else if (call.rejection !== undefined) change = `succeeded, and now fails (${call.rejection.message})`;
    else if (before === rejectedOutcome) change = 'was rejected, and now succeeds';
    throw this.refusal(call?.part, `${subject} in entry ${index} ${change}`, { index, command: call?.type }, call);
  }

  private checkState(index: number): void {
    const digests = this.budget.spend(() => this.parts.digests());
    for (const [part, before] of Object.entries(this.digests.get(index)!)) {
      // A release may leave out the digest, in order to change how it is computed.
      if ((digests[part] ?? before) === before) continue;
      const { from = index, calls = ['a call'] } = this.suspects.get(part) ?? {};
      const where = from === index ? `in entry ${index}` : `in entries ${from} to ${index}`;
      throw this.refusal(part, `${[...calls].join(' or ')} ${where} now leaves another state`, { index });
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

  private refusal(part: string | undefined, what: string, details: object, call?: CallOutcome): RaftError {
    const subject = `${this.parts.options.code.describe(part)} does not replay its log as before`;
    const why = 'Its code, or something that it uses, has changed since the process ended without a graceful stop';
    const next = 'Start the previous code, stop it gracefully, and then start this code';
    return new RaftError(
      'RAFT_STATE_MACHINE_FAILED',
      `${subject}: ${what}. ${why}. Nothing was changed. ${next}. For other ways out, ${manual}`,
      { cause: call?.rejection, details: { ...details, ...(part && { machine: part }) } },
    );
  }
}
