import { crc32 } from 'node:zlib';
import { CommandRejected, EntryType, type LogEntry, type StateMachine } from '@raft/base';
import { isPromiseLike, type ResultCodec, withJsonReason } from '@raft/base/internal';
import { timeJumpOf } from '../log/configuration.js';
import { decodeRequest, type SessionRequest } from '../log/session-entry.js';
import type { OutcomeJournal } from './outcome-journal.js';
import { commandRejected, Rejection } from './rejection.js';
import { resultToText } from './result-text.js';
import type { Outcome } from './session.js';
import { type DeduplicationResult, SessionTable } from './session-table.js';

type MaybePromise<T> = T | Promise<T>;

/** A node's client sessions: applies each of their commands once, and responds to retries from the cache. */
export class Sessions<R> {
  private table: SessionTable;
  /** The index of the entry that is being applied. */
  private index = 0;
  private isRestoring = false;
  private readonly onExpired: (id: string) => void;

  constructor(
    private readonly codec: ResultCodec<R>,
    /** Persists responses for a persistent state machine; null if replaying the log recreates them. */
    private readonly journal: OutcomeJournal | null,
    onExpired: (id: string, index: number) => void,
  ) {
    this.onExpired = (id) => onExpired(id, this.index);
    this.table = new SessionTable(this.onExpired);
  }

  get size(): number {
    return this.table.size;
  }

  get bytes(): number {
    return this.table.bytes;
  }

  /** See `SessionTable.keepsEvicted`. */
  get keepsEvicted(): boolean {
    return this.table.keepsEvicted;
  }

  /** Whether the next session entry should switch `keepsEvicted` on. */
  get shouldKeepEvicted(): boolean {
    return !this.table.keepsEvicted && this.table.isCrowded;
  }

  /** Resolves when the responses so far are durable and may be returned: they must be the same after a restart. */
  get written(): Promise<void> | undefined {
    return this.journal?.written;
  }

  /** Whether a `ClientSession` has opened this session. During a restore it is assumed, which keeps more responses. */
  hasOwner(id: string): boolean {
    return this.isRestoring || this.table.hasOwner(id);
  }

  /**
   * Ends the sessions that have expired by this entry's cluster time. Call it before every entry: members batch the log
   * differently, so calling it per batch would make their tables differ.
   */
  expire({ index, clusterTime, type, data }: LogEntry): void {
    this.index = index;
    if (type === EntryType.config) this.table.postpone(timeJumpOf(data));
    if (this.table.size > 0 || this.table.keepsEvicted) this.table.expire(clusterTime);
  }

  /**
   * Applies a session entry. A new command is passed to `run`, which applies it to the state machine. A retry gets the
   * cached response.
   */
  apply(
    entry: LogEntry,
    run: (command: Uint8Array, entry: LogEntry) => MaybePromise<R | Rejection>,
  ): MaybePromise<DeduplicationResult> {
    const request = decodeRequest(entry.data);
    const decision = this.table.decide(request, entry.clusterTime);
    if (decision !== null) return decision;
    // The fingerprint is taken before the state machine runs, because that may change the bytes of the command.
    const position = positionOf(entry, request);
    const result = run(request.command, entry);
    if (!isPromiseLike(result)) return this.done(request, position, result);
    return this.doneLater(request, position, result);
  }

  private async doneLater(
    request: SessionRequest,
    position: Position,
    result: Promise<R | Rejection>,
  ): Promise<DeduplicationResult> {
    return this.done(request, position, await result);
  }

  private done(request: SessionRequest, position: Position, result: R | Rejection): DeduplicationResult {
    const outcome = this.outcomeOf(position, result);
    this.table.record(request, outcome);
    this.journal?.add(outcome);
    return { type: 'done', outcome };
  }

  /** Replays an entry that the state machine applied before the restart: only its response is looked up. */
  async replay(entry: LogEntry, resultAt: StateMachine<never, R>['resultAt']): Promise<void> {
    const request = decodeRequest(entry.data);
    if (this.table.decide(request, entry.clusterTime) !== null) return;
    const kept = await this.journal?.read(entry.index);
    // After a recovery, the stored response may belong to another entry at this index.
    const known = kept?.term === entry.term ? kept : undefined;
    const outcome = known ?? (await this.recalled(positionOf(entry, request), resultAt));
    this.table.record(request, outcome);
    // Persist the response now, because the state machine may have dropped the result by the next restart.
    if (known === undefined) this.journal?.add(outcome);
  }

  /** Asks the state machine for a response that was not yet persisted when the process ended. */
  private async recalled(position: Position, resultAt: StateMachine<never, R>['resultAt']): Promise<Outcome> {
    try {
      const known = await resultAt?.(position.index);
      if (known !== undefined) return this.outcomeOf(position, known.value);
    } catch (error) {
      if (!(error instanceof CommandRejected)) throw error;
      return this.outcomeOf(position, new Rejection(commandRejected(position.index, error)));
    }
    return outcomeAt(position, 'lost', '');
  }

  /** Forgets the response to the entry that was just applied. A retry learns only whether the command took effect. */
  dropResponse(entry: LogEntry, kind: 'rejected' | 'lost'): void {
    this.table.dropResponse(decodeRequest(entry.data), kind);
  }

  /** The log up to `index` is compacted, and a snapshot has its responses. */
  compacted(index: number): void {
    this.journal?.forget(index);
  }

  serialize(): string {
    return this.table.serialize();
  }

  /** See `SessionTable.pieces`. */
  pieces(): Iterable<string> {
    return this.table.pieces();
  }

  /** The old table is freed first, so that two are never held. After a failure, no entry may be applied. */
  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.isRestoring = true;
    this.table = new SessionTable(this.onExpired);
    this.table = await SessionTable.read(this.onExpired, chunks);
    this.isRestoring = false;
  }

  private outcomeOf(done: Position, result: R | Rejection): Outcome {
    if (result === undefined) return outcomeAt(done, 'nothing', '');
    if (result instanceof Rejection) return outcomeAt(done, 'rejected', JSON.stringify(withJsonReason(result.error)));
    const outcome = this.encoded(done, result);
    const loss = this.codec.lossOf?.(result, outcome.kind === 'value');
    return loss ? { ...outcome, loss: { path: loss.path, what: loss.what } } : outcome;
  }

  private encoded(done: Position, result: R): Outcome {
    try {
      return outcomeAt(done, 'value', resultToText(result, this.codec));
    } catch {
      return outcomeAt(done, 'unwritable', '');
    }
  }
}

type Position = Omit<Outcome, 'kind' | 'data'>;

function positionOf({ index, term }: LogEntry, { holder, command }: SessionRequest): Position {
  return { index, term, holder, fingerprint: crc32(command) };
}

/**
 * Builds a cached response. The fields are copied one by one because an object spread is many times slower, and this
 * runs for every command on every node.
 */
function outcomeAt({ index, term, holder, fingerprint }: Position, kind: Outcome['kind'], data: string): Outcome {
  return { index, term, holder, fingerprint, kind, data };
}
