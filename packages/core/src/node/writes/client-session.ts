import { type ApplyOptions, type ApplyResult, isIndeterminate, RaftError, type Random } from '@raft/base';
import { SequenceWindow } from '@raft/base/internal';
import { sequenceLimit } from '../../log/session-entry.js';
import { memoryIsShort, neverProposed, overloaded } from '../loop/error-factories.js';
import { timeoutOf } from '../loop/pending-calls.js';
import { EncodedCommand } from './commands.js';
import { checkedId, type SessionCalls } from './session-proposer.js';

export interface SessionOptions {
  /** Resumes the session with this id, or opens it: see `ClientSession.id`. Default: a new session. */
  readonly id?: string;
}

/**
 * Applies each command exactly once. A command is retried until its deadline, across leader changes, and a retry gets
 * the first response. Commands may run concurrently, and are applied in the order of the calls.
 *
 * The first command opens the session. After `sessionTtlMs` without activity it expires: `RAFT_SESSION_EXPIRED`. If
 * another `ClientSession` resumes the same id, this one ends: `RAFT_SESSION_CONFLICT`.
 */
export class ClientSession<C, R> {
  /** The session's unique id. Use it to resume the session in another process or on another node. */
  readonly id: string;
  private readonly holder: number;
  private window: SequenceWindow | null = null;
  private opening: Promise<void> | null = null;
  /** Why the session could not be opened. */
  private rejection: unknown = null;
  /** One function for each command that waits for the session to open. It starts that command. */
  private readonly waiting = new Set<(window: SequenceWindow) => void>();
  private waitingBytes = 0;
  private readonly late = (): RaftError => neverProposed(this.calls.parts.knowsLeader());

  constructor(
    private readonly calls: SessionCalls<C, R>,
    { id }: SessionOptions,
  ) {
    const { random } = calls.parts.options;
    this.id = id === undefined ? drawId(random) : checkedId(id);
    this.holder = 1 + Math.floor(random() * (sequenceLimit - 1));
  }

  /**
   * Resolves like `RaftNode.apply`. An indeterminate error has the command's `sequence` in its details, with which
   * `RaftNode.apply` can retry it.
   */
  apply(command: C, options?: ApplyOptions): Promise<ApplyResult<R>>;
  // `earlier` is only for this library's own packages. It is the result of `encode` for this command, from any session
  // of this node.
  apply(command: C, options?: ApplyOptions, earlier?: EncodedCommand): Promise<ApplyResult<R>> {
    try {
      // A wrapper of this method may have replaced the command.
      const encoded =
        earlier instanceof EncodedCommand && earlier.original === command ? earlier : this.encode(command);
      if (this.window === null) return this.applyOnceOpen(encoded, copyOf(options ?? {}));
      return this.applyIn(this.window, encoded, options ?? {});
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /** Copies a command for a caller that may have to send it later. Throws if it is invalid. */
  encode(command: C): EncodedCommand {
    return this.calls.encode(command);
  }

  private async applyOnceOpen(command: EncodedCommand, options: ApplyOptions): Promise<ApplyResult<R>> {
    const { applyTimeoutMs, clock, maxPendingProposals, heartbeatIntervalMs } = this.calls.parts.options;
    const timeoutMs = timeoutOf(options, applyTimeoutMs);
    const deadline = clock.now() + timeoutMs;
    if (this.waiting.size >= maxPendingProposals) {
      const why = `${this.waiting.size} commands are waiting for their session to open`;
      throw this.calls.noRoom.of(why, () => overloaded(why, heartbeatIntervalMs));
    }
    if (!this.calls.parts.running().memory.admits(this.waitingBytes + command.data.length, options.urgent === true)) {
      throw this.calls.noRoom.of(memoryIsShort, () => overloaded(memoryIsShort, heartbeatIntervalMs));
    }
    let result: Promise<ApplyResult<R>> | undefined;
    const start = (window: SequenceWindow): void => {
      result = this.applyIn(window, command, { ...options, timeoutMs: Math.max(1, deadline - clock.now()) });
      // Avoids an unhandled rejection: the promise can reject before this method returns it.
      result.catch(() => {});
    };
    this.waiting.add(start);
    this.waitingBytes += command.data.length;
    try {
      await this.opened(timeoutMs, options);
    } catch (error) {
      if (result === undefined) throw error;
    } finally {
      this.waiting.delete(start);
      this.waitingBytes -= command.data.length;
    }
    return result!;
  }

  private async applyIn(
    window: SequenceWindow,
    command: EncodedCommand,
    options: ApplyOptions,
  ): Promise<ApplyResult<R>> {
    const { id, holder } = this;
    const sequence = window.take();
    const { acknowledged } = window;
    try {
      const result = await this.calls.apply(command, { id, holder, sequence, acknowledged }, options);
      window.ended(sequence, true);
      return result;
    } catch (error) {
      window.ended(sequence, !isIndeterminate(error));
      throw isIndeterminate(error) ? withNumber(RaftError.from(error), id, sequence) : error;
    }
  }

  /** All commands issued before the session is open share one open request, each with its own deadline. */
  private opened(timeoutMs: number, options: ApplyOptions): Promise<void> {
    const { conditions, driver } = this.calls.parts.running();
    if (this.opening === null) this.rejection = null;
    const isOpen = (): boolean => {
      if (this.window !== null) return true;
      if (this.rejection !== null) throw this.rejection;
      this.opening ??= this.open().then(driver.wake);
      return false;
    };
    return conditions.until(isOpen, this.late, timeoutMs, options);
  }

  /**
   * Opens the session, and never rejects. The waiting commands poll for the result, and retry until their deadlines.
   */
  private async open(): Promise<void> {
    try {
      this.window = new SequenceWindow(await this.calls.open(this.id, this.holder));
      // The waiting commands start at once, because a new call would otherwise overtake them.
      for (const start of this.waiting) start(this.window);
    } catch (error) {
      if (!isLate(error)) this.rejection = error;
    }
    this.opening = null;
  }
}

function isLate(error: unknown): boolean {
  const { code } = RaftError.from(error);
  return code === 'RAFT_TIMEOUT' || code === 'RAFT_ELECTION_TIMEOUT';
}

function withNumber(error: RaftError, session: string, sequence: number): RaftError {
  const { code, message, details } = error;
  return new RaftError(code, message, {
    cause: error,
    details: { ...details, session, sequence },
    indeterminate: true,
  });
}

function drawId(random: Random): string {
  const word = (): string =>
    Math.floor(random() * 2 ** 52)
      .toString(36)
      .padStart(11, '0');
  // The prefix `~` tells any node that the session has an owner: see `isGeneratedId`.
  return `~${word()}${word()}`;
}

/**
 * Copies the options. The known ones are read by name, because a spread alone would lose class getters and inherited
 * properties.
 */
function copyOf(options: ApplyOptions): ApplyOptions {
  const { signal, timeoutMs, forward, term, urgent, trace, requestId } = options;
  return { ...options, signal, timeoutMs, forward, term, urgent, trace, requestId } as ApplyOptions;
}
