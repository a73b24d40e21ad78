import type { ApplyOptions, ApplyResult, NumberingSession, SessionCommand } from '../../api/types.js';
import { EntryType } from '../../contracts/entry-block.js';
import { RaftError, TimeoutError } from '../../contracts/errors.js';
import { FeatureLevel } from '../../log/feature-level.js';
import { encodeRequest, type SessionRequest, sequenceLimit } from '../../log/session-entry.js';
import { responseOf } from '../../sessions/responses.js';
import { type DeduplicationResult, isGeneratedId, openingNumbers } from '../../sessions/session-table.js';
import type { Sessions } from '../../sessions/sessions.js';
import { sharesMemory } from '../config/codecs.js';
import type { ResolvedOptions } from '../config/options.js';
import type { Capabilities } from '../limits/capabilities.js';
import type { Conditions } from '../loop/conditions.js';
import type { Driver } from '../loop/driver.js';
import { Call, type Calls, timeoutOf } from '../loop/pending-calls.js';
import { traceField } from '../telemetry/trace-field.js';
import { checkCommand, encodeCommand } from './commands.js';
import { ApplyCall } from './proposal.js';
import type { Proposals } from './proposer.js';
import type { VersionGate } from './version-gate.js';

/** Identifies a command within its session. */
export type Numbered = Omit<SessionRequest, 'ttlMs' | 'command'>;

/** Waits until a session command's response is persisted, since retries are served from there. */
class WrittenCall extends Call<void> {
  override get isNear(): boolean {
    return true;
  }

  override timeoutError(): RaftError {
    return this.notPersisted('the deadline passed');
  }

  override abortError(reason: unknown): RaftError {
    return this.notPersisted('the call was aborted', reason);
  }

  override stopError(why: RaftError): RaftError {
    return new RaftError(why.code, notPersisted(why.message), { cause: why, indeterminate: true });
  }

  private notPersisted(what: string, cause?: unknown): RaftError {
    return new TimeoutError(notPersisted(`${what} before the response was persisted`), { cause, indeterminate: true });
  }
}

const idPattern = /^[\x21-\x7e]{1,128}$/;
/** More than a session's owner has pending. The limit is for a caller that goes on numbering in such a session for good. */
const maxOpenCommands = 200_000;
const noCommand = new Uint8Array(0);

type Options<C, R> = Pick<
  ResolvedOptions<C, R, unknown, unknown>,
  | 'codec'
  | 'stateMachine'
  | 'hooks'
  | 'resultCodec'
  | 'maxCommandBytes'
  | 'maxLargeCommandBytes'
  | 'maxPendingProposals'
  | 'heartbeatIntervalMs'
  | 'applyTimeoutMs'
  | 'sessionTtlMs'
  | 'clock'
  | 'random'
>;

export interface SessionCallsParts<C, R> {
  readonly options: Options<C, R>;
  /** Throws if the node is not running. */
  running(): {
    readonly proposals: Proposals<R>;
    readonly versionGate: VersionGate<R>;
    readonly sessions: Sessions<R>;
    readonly calls: Calls;
    readonly conditions: Conditions;
    readonly driver: Driver;
    readonly capabilities: Capabilities;
  };
  knowsLeader(): boolean;
  /** Whether a `ClientSession` has opened this session, as far as this node has applied. */
  hasOwner(id: string): boolean;
}

/** Proposes session commands, and turns their deduplication results into results or errors. */
export class SessionCalls<C, R> {
  constructor(readonly parts: SessionCallsParts<C, R>) {}

  /** Applies a command through a `ClientSession`, or with the caller's own sequence number. */
  applyWith(command: C, session: NumberingSession | SessionCommand, options: ApplyOptions): Promise<ApplyResult<R>> {
    try {
      if (typeof session !== 'object' || session === null) {
        throw new RaftError('RAFT_INVALID_COMMAND', 'session must be a ClientSession, or { id, sequence }');
      }
      if (!('apply' in session)) return this.applyNumbered(command, session, options);
      const { session: _, ...others } = options;
      // The session comes from a node with the same command and result types.
      return session.apply(command as never, others) as Promise<ApplyResult<R>>;
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /** The options for the command `i` places after the first. `acknowledged` stays, because the earlier responses are still pending. */
  numbered(options: ApplyOptions | undefined, i: number): ApplyOptions | undefined {
    if (options?.session === undefined || !('sequence' in options.session)) return options;
    const { sequence, acknowledged = this.acknowledgedBefore(options.session) } = options.session;
    return { ...options, session: { ...options.session, sequence: sequence + i, acknowledged } };
  }

  /** The default of `acknowledged`. A retry in a session that numbers its own commands must not acknowledge the others. */
  private acknowledgedBefore({ id, sequence }: SessionCommand): number {
    const hasOwner = isGeneratedId(id) || this.parts.hasOwner(id);
    return Math.max(0, sequence - (hasOwner ? maxOpenCommands : openingNumbers));
  }

  private applyNumbered(command: C, session: SessionCommand, options: ApplyOptions): Promise<ApplyResult<R>> {
    const { sequence, acknowledged = this.acknowledgedBefore(session) } = session;
    const id = checkedId(session.id);
    if (!isNumber(sequence) || sequence === 0 || !isNumber(acknowledged) || acknowledged >= sequence) {
      const message = `sequence number ${sequence} of session '${id}' must be a positive integer above the acknowledged one`;
      throw new RaftError('RAFT_INVALID_COMMAND', message);
    }
    // While a member runs an older release, which cannot check the order, the command is applied wherever it arrives.
    const inOrder = session.inOrder === true && this.parts.running().capabilities.use(FeatureLevel.orderedRetries);
    return this.apply(command, { id, holder: 0, sequence, acknowledged, inOrder }, options);
  }

  /** Throws at once if the command cannot be proposed. Every remote write takes this way, so it makes as few promises as it can. */
  apply(command: C, numbered: Numbered, options: ApplyOptions): Promise<ApplyResult<R>> {
    const encoded = encodeCommand(command, this.parts.options);
    const data = sharesMemory(this.parts.options.codec) ? Buffer.from(encoded) : encoded;
    return this.propose(numbered, data, options, checkCommand(command, data, this.parts.options), this.respond);
  }

  private readonly respond = (
    decision: DeduplicationResult,
    numbered: Numbered,
    uncertain: boolean,
  ): ApplyResult<R> => {
    const { id, sequence, holder } = numbered;
    // With a caller-assigned sequence number, only the caller knows whether there was an earlier attempt.
    return responseOf(decision, { id, sequence, mayBeDone: uncertain || holder === 0 }, this.parts.options.resultCodec);
  };

  /** Opens a session for `holder`, or takes over an existing one. Returns the first unused sequence number. */
  async open(id: string, holder: number): Promise<number> {
    return this.propose({ id, holder, sequence: 0, acknowledged: 0 }, noCommand, { urgent: true }, 1, (decision) => {
      if (decision.type !== 'opened') throw RaftError.internal(`opening a session returned '${decision.type}'`);
      return decision.next;
    });
  }

  private propose<T>(
    numbered: Numbered,
    command: Uint8Array,
    options: ApplyOptions,
    version: number,
    respond: (decision: DeduplicationResult, numbered: Numbered, uncertain: boolean) => T,
  ): Promise<T> {
    const { running, knowsLeader } = this.parts;
    const { applyTimeoutMs, sessionTtlMs: ttlMs, clock } = this.parts.options;
    const runtime = running();
    const timeoutMs = timeoutOf(options, applyTimeoutMs);
    const deadline = clock.now() + timeoutMs;
    const { term, forward = true } = options;
    // Only when needed, so that a cluster with few sessions can still be downgraded to the previous release.
    const keepsEvicted = runtime.sessions.shouldKeepEvicted && runtime.capabilities.use(FeatureLevel.sessionTombstones);
    const { id, holder, sequence, acknowledged, inOrder = false } = numbered;
    const data = encodeRequest({ id, holder, sequence, acknowledged, ttlMs, command, keepsEvicted, inOrder });
    let call: ApplyCall<DeduplicationResult>;
    const decided = new Promise<ApplyResult<DeduplicationResult>>((resolve, reject) => {
      call = new ApplyCall(data, traceField(options), term, forward, knowsLeader, resolve, reject);
      call.type = EntryType.session;
      call.version = version;
      // Entries of this type resolve with a `DeduplicationResult`; see `Applier`.
      runtime.proposals.add(call as unknown as ApplyCall<R>, options, timeoutMs, runtime.versionGate);
    });
    return decided.then(({ value: decision }) => {
      if (decision.type === 'full') throw tableIsFull(ttlMs, call.uncertain);
      const { written } = runtime.sessions;
      if (written === undefined) return respond(decision, numbered, call.uncertain);
      const persisted = this.untilWritten(runtime.calls, written, deadline - clock.now(), options.signal);
      return persisted.then(() => respond(decision, numbered, call.uncertain));
    });
  }

  private untilWritten(calls: Calls, written: Promise<void>, leftMs: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const call = new WrittenCall(resolve, reject);
      if (!calls.open(call, Math.max(1, leftMs), signal)) return;
      written.then(
        () => calls.resolve(call, undefined),
        (error: unknown) => {
          // The command is committed and applied; only its cached response is at stake.
          const { code, message } = RaftError.from(error, 'RAFT_STORAGE_FAILED');
          calls.reject(call, new RaftError(code, notPersisted(message), { cause: error, indeterminate: true }));
        },
      );
    });
  }
}

function tableIsFull(ttlMs: number, indeterminate: boolean): RaftError {
  const what =
    'no session can be opened: over a million were used within sessionTtlMs, and each must be remembered that long';
  const next = 'Try again later, send more commands per session, or lower sessionTtlMs';
  return new RaftError('RAFT_OVERLOADED', `${what}. ${next}`, { details: { retryAfterMs: ttlMs / 20 }, indeterminate });
}

function notPersisted(why: string): string {
  return `${why}; the command was applied nevertheless`;
}

/** Validates a session id. */
export function checkedId(id: string): string {
  if (typeof id === 'string' && idPattern.test(id)) return id;
  const message = `a session's id must be 1 to 128 printable ASCII characters without spaces, not '${id}'`;
  throw new RaftError('RAFT_INVALID_COMMAND', message);
}

function isNumber(value: number): boolean {
  return Number.isInteger(value) && value >= 0 && value < sequenceLimit;
}
