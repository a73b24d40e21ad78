import { type ApplyResult, RaftError, type SessionCommand, TimeoutError } from '@raft/base';
import { encodeBytes } from '@raft/base/client-protocol';
import { fromLogForm, isGeneratedId, openingNumbers, withoutNothingHappened } from '@raft/base/internal';
import { Call } from './pending.js';
import { Session } from './session.js';

const nothing = Buffer.alloc(0);

/** One `apply`, through all of its attempts. */
export class WriteCall extends Call<ApplyResult<unknown>> {
  /** The client's session or the caller's; null until the command is first sent. */
  session: Session | Required<SessionCommand> | null = null;
  sequence = 0;
  /** Its place in the order of the client's commands. */
  position = 0;
  /** An attempt awaits its response. */
  isInFlight = false;
  /** At least one attempt was made. */
  wasSent = false;
  /** See `SessionCommand.inOrder`. Only a retry can be overtaken by a later command. */
  inOrder = false;
  /** The caller's own restrictions, whose errors are not retried. */
  restrictions: { readonly term: number | undefined; readonly forward: boolean | undefined } | undefined;

  #value: string | undefined;

  constructor(
    /** In the log's form, or with `inCodec` as the client's codec wrote it. Emptied when the call settles. */
    public command: Buffer,
    readonly inCodec: boolean,
    fields: string,
    resolve: (result: ApplyResult<unknown>) => void,
    reject: (error: unknown) => void,
  ) {
    super(fields, resolve, reject, command.length);
  }

  /** The command as the text of a `WireValue`, for a node that takes no binary frames. */
  get value(): string {
    this.#value ??= this.inCodec ? encodeBytes(this.command) : JSON.stringify([fromLogForm(this.command).command]);
    return this.#value;
  }

  /** An upper bound of the bytes that the command adds to a frame. */
  bytesIn(isBinary: boolean): number {
    return isBinary ? this.bytes : this.bytes - this.command.length + Buffer.byteLength(this.value);
  }

  /** Whether it can follow `previous` in one `commands` message, if both have the same timeout. */
  continues(previous: WriteCall): boolean {
    const isNext = this.session === previous.session && this.sequence === previous.sequence + 1;
    return isNext && this.inOrder === previous.inOrder && this.text === previous.text;
  }

  override errorFor(reason: unknown, isAbort: boolean): unknown {
    if (!this.isInFlight && !this.isInDoubt) return reason;
    const known = isAbort
      ? new TimeoutError('the call was aborted after its command was sent')
      : RaftError.from(reason);
    // A rejection by the state machine is a definite outcome, whichever attempt caused it.
    if (known.code === 'RAFT_COMMAND_REJECTED') return known;
    const details = { ...known.details, session: this.session?.id, sequence: this.sequence };
    const what = withoutNothingHappened(known.message);
    const message = known.indeterminate ? known.message : `${what}; the command may have been applied, or may still be`;
    const options = { cause: reason, details, indeterminate: true, fatal: known.fatal };
    return known.code === 'RAFT_TIMEOUT'
      ? new TimeoutError(message, options)
      : new RaftError(known.code, message, options);
  }

  override release(isResolved: boolean): void {
    this.command = nothing;
    this.#value = undefined;
    if (!(this.session instanceof Session)) return;
    this.session.isOpen ||= isResolved;
    this.session.ended(this.sequence, isResolved || !(this.isInFlight || this.isInDoubt));
  }
}

/** Validates a caller's own numbering, as a node does. `offset` is the position of the command in `applyMany`. */
export function numberingOf(session: SessionCommand, offset: number): Required<SessionCommand> {
  const { id, sequence, inOrder = false } = session;
  // A retry of one command must not acknowledge the results of others that are in doubt too.
  const { acknowledged = isGeneratedId(id) ? 0 : Math.max(0, sequence - openingNumbers) } = session;
  const areNumbers = Number.isSafeInteger(sequence) && Number.isSafeInteger(acknowledged);
  if (
    typeof id === 'string' &&
    /^[!-~]{1,128}$/.test(id) &&
    areNumbers &&
    acknowledged >= 0 &&
    acknowledged < sequence
  ) {
    return { id, sequence: sequence + offset, acknowledged, inOrder: inOrder === true };
  }
  const message = 'session needs an id of 1 to 128 printable ASCII characters, and a sequence above `acknowledged`';
  throw new RaftError('RAFT_INVALID_COMMAND', message);
}
