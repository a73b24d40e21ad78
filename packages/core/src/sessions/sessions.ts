import { crc32 } from 'node:zlib';
import { EntryType, type LogEntry } from '../contracts/entry-block.js';
import { CommandRejected } from '../contracts/errors.js';
import type { Codec, StateMachine } from '../contracts/state-machine.js';
import { timeJumpOf } from '../log/configuration.js';
import { decodeRequest, type SessionRequest } from '../log/session-entry.js';
import { isPromiseLike } from '../util/promise-like.js';
import type { OutcomeJournal } from './outcome-journal.js';
import { commandRejected, Rejection } from './rejection.js';
import type { Outcome } from './session.js';
import { type DeduplicationResult, SessionTable } from './session-table.js';

type MaybePromise<T> = T | Promise<T>;

/** The sessions of a node: has each of their commands applied once, and answers the repetitions. */
export class Sessions<R> {
  private table: SessionTable;

  constructor(
    private readonly codec: Codec<R>,
    /** Where outcomes are kept when the state machine is durable by itself; null when replaying the log gives them. */
    private readonly journal: OutcomeJournal | null,
    private readonly onExpired: (id: string) => void,
  ) {
    this.table = new SessionTable(onExpired);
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

  /** Settles when what was applied so far can be told: after a restart the answers have to be the same. */
  get written(): Promise<void> | undefined {
    return this.journal?.written;
  }

  /** To be called before every entry: members cut the log into pieces of their own. */
  expire({ clusterTime, type, data }: LogEntry): void {
    if (type === EntryType.config) this.table.postpone(timeJumpOf(data));
    if (this.table.size > 0 || this.table.keepsEvicted) this.table.expire(clusterTime);
  }

  /** `run` has a new command applied by the state machine. */
  apply(entry: LogEntry, run: (command: Uint8Array) => MaybePromise<R | Rejection>): MaybePromise<DeduplicationResult> {
    const request = decodeRequest(entry.data);
    const verdict = this.table.decide(request, entry.clusterTime);
    if (verdict !== null) return verdict;
    // Before the state machine runs: it may change the bytes of the command.
    const position = positionOf(entry, request);
    const done = (result: R | Rejection): DeduplicationResult => {
      const outcome = this.outcomeOf(position, result);
      this.table.record(request, outcome);
      this.journal?.add(outcome);
      return { type: 'done', outcome };
    };
    const result = run(request.command);
    return isPromiseLike(result) ? result.then(done) : done(result);
  }

  /** The state machine had applied the entry before the restart, and is not asked again: only the answer is looked up. */
  async replay(entry: LogEntry, resultAt: StateMachine<never, R>['resultAt']): Promise<void> {
    const request = decodeRequest(entry.data);
    if (this.table.decide(request, entry.clusterTime) !== null) return;
    const kept = await this.journal?.read(entry.index);
    // After a recovery, another entry may have had this place before.
    const known = kept?.term === entry.term ? kept : undefined;
    const outcome = known ?? (await this.recalled(positionOf(entry, request), resultAt));
    this.table.record(request, outcome);
    // The state machine may not be able to tell it a second time.
    if (known === undefined) this.journal?.add(outcome);
  }

  /** It was not on the disk yet when the process ended. */
  private async recalled(position: Position, resultAt: StateMachine<never, R>['resultAt']): Promise<Outcome> {
    try {
      const known = await resultAt?.(position.index);
      if (known !== undefined) return this.outcomeOf(position, known.value);
    } catch (error) {
      if (!(error instanceof CommandRejected)) throw error;
      return this.outcomeOf(position, new Rejection(commandRejected(position.index, error)));
    }
    return { ...position, kind: 'lost', data: '' };
  }

  /** The log up to `index` is gone, and a snapshot has what came of it. */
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

  restore(text: string): void {
    this.table = new SessionTable(this.onExpired, text);
  }

  private outcomeOf(done: Position, result: R | Rejection): Outcome {
    if (result === undefined) return { ...done, kind: 'nothing', data: '' };
    try {
      if (result instanceof Rejection) return { ...done, kind: 'rejected', data: JSON.stringify(result.error) };
      return { ...done, kind: 'value', data: Buffer.from(this.codec.encode(result)).toString('latin1') };
    } catch {
      return { ...done, kind: 'unwritable', data: '' };
    }
  }
}

type Position = Omit<Outcome, 'kind' | 'data'>;

function positionOf({ index, term }: LogEntry, { holder, command }: SessionRequest): Position {
  return { index, term, holder, fingerprint: crc32(command) };
}
