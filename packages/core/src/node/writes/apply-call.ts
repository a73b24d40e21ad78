import { type ApplyResult, EntryType, LeadershipLostError, type Proposal, RaftError, TimeoutError } from '@raft/base';
import { type Burst, type CommandNeeds, shownNumber, withoutNothingHappened } from '@raft/base/internal';
import { neverProposed } from '../loop/error-factories.js';
import { Call } from '../loop/pending-calls.js';
import type { ApplyCost } from './work-limit/apply-cost.js';

/** One pending `apply`: both the call and the proposal, so that an entry needs no extra object. */
export class ApplyCall<R> extends Call<ApplyResult<R>> implements Proposal {
  /** `normal`, or `session` for a command that is applied once however often it is proposed. */
  type: EntryType = EntryType.normal;
  /**
   * What every member must have for this command: an application version, or a named state machine with its version and
   * the command's type.
   */
  needs: number | CommandNeeds = 1;
  /** Sent to a leader, so the command may commit. */
  proposed = false;
  /** The outcome of an earlier attempt is unknown: it may still commit, whatever happens to this one. */
  uncertain = false;
  /** A client has sent the command before, perhaps to another node, so it may have been applied. */
  isRetry = false;
  /** What commands of this command's kind cost; null for an urgent command, which no window holds back. */
  cost: ApplyCost | null = null;
  private isCounted = false;
  /** See `ApplyOptions.urgent`. */
  isUrgent = false;
  /** This call's position in the order of this node's calls. */
  position = 0;
  /** The burst in which the call joined the queue; null for an urgent command, which is never rejected for being late. */
  burst: Burst | null = null;

  constructor(
    /** Emptied at the latest when the call settles, so that lists that still have the call do not retain its bytes. */
    public data: Uint8Array,
    readonly trace: string,
    readonly fence: number | undefined,
    readonly mayForward: boolean,
    private readonly knowsLeader: () => boolean,
    resolve: (result: ApplyResult<R>) => void,
    reject: (error: unknown) => void,
  ) {
    super(resolve, reject);
    this.bytes = data.length;
  }

  override get isNear(): boolean {
    return true;
  }

  override get errorKey(): string {
    return this.proposed ? 'proposed command' : 'waiting command';
  }

  override release(): void {
    this.data = nothing;
  }

  /** Whether an earlier attempt may have been applied. */
  get isInDoubt(): boolean {
    return this.uncertain || this.isRetry;
  }

  /** The share of its timeout that a pending call has used. */
  usedShareAt(now: number): number {
    return Math.min(1, 1 - (this.deadline - now) / this.timeoutMs);
  }

  /** Sets whether the command counts as work in the log. It does until it is applied or lost, even if its caller leaves. */
  setUnapplied(isUnapplied: boolean): void {
    if (this.cost === null || isUnapplied === this.isCounted) return;
    this.isCounted = isUnapplied;
    this.cost.unapplied += isUnapplied ? 1 : -1;
  }

  /** Whether a lost proposal may be sent again in `term`: a session deduplicates it, and it is not tied to another leader. */
  isRepeatableIn(term: number): boolean {
    return this.type === EntryType.session && this.mayForward && (this.fence ?? term) === term;
  }

  /**
   * The error to give the caller when this attempt is rejected. If an earlier attempt may still commit, the error says
   * that the outcome is unknown.
   */
  errorFor(rejection: RaftError): RaftError {
    return this.uncertain ? unsettled(LeadershipLostError, withoutNothingHappened(rejection.message)) : rejection;
  }

  override timeoutError(): RaftError {
    if (this.proposed) return unsettled(TimeoutError, 'the deadline passed before the command was applied here');
    return neverProposed(this.knowsLeader());
  }

  override abortError(reason: unknown): unknown {
    if (!this.proposed) return reason;
    return unsettled(TimeoutError, 'the call was aborted after its command was proposed', reason);
  }

  override stopError(why: RaftError): RaftError {
    return this.proposed ? stoppedBeforeResult(why, 'the command may still commit') : why;
  }
}

/** Has the code of the failure that stopped the node, because the command may have caused it. */
export function stoppedBeforeResult(why: RaftError, fate: string): RaftError {
  const { code, details } = why.cause instanceof RaftError ? why.cause : why;
  return new RaftError(code, `${why.message}; ${fate}`, { cause: why, details, indeterminate: true });
}

const nothing = new Uint8Array(0);

/** Checks a caller's `term`, which the main loop compares and sends to the leader. */
export function checkedFence(term: number | undefined): number | undefined {
  if (term === undefined || (Number.isSafeInteger(term) && term >= 0)) return term;
  const message = `term ${shownNumber(term)} must be an integer, such as node.term; nothing happened`;
  throw new RaftError('RAFT_TERM_MISMATCH', message, { retryable: false });
}

/** The error for a command whose outcome is unknown. */
export function unsettled(
  kind: typeof TimeoutError | typeof LeadershipLostError,
  what: string,
  cause?: unknown,
): RaftError {
  const message = `${what}; it may still commit. Check the state before you retry, or use a session`;
  return new kind(message, { cause, indeterminate: true });
}
