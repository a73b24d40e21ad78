import { crc32 } from 'node:zlib';
import { openingNumbers } from '@raft/base/internal';
import type { SessionRequest } from '../log/session-entry.js';
import { LruList } from './lru.js';
import { lengthOf, type Outcome, outcomeBytes, Session } from './session.js';
import { TableReader } from './table-reader.js';
import { columnsOf, piecesOf } from './table-writer.js';
import { Tombstones } from './tombstones.js';

/**
 * The result of deduplicating a session entry.
 *
 * - `opened`: the session belongs to the requester; `next` is the first unused sequence number.
 * - `done`: the command was applied, by this entry or by an earlier one.
 * - `expired`: the session no longer exists.
 * - `resumed`: another `ClientSession` has taken the session over.
 * - `forgotten`: the client has already acknowledged the response.
 * - `mismatched`: the sequence number belongs to another command.
 * - `overtaken`: the command must keep its order, and a later one was applied first.
 * - `full`: no session can be opened without forgetting one that a client may still retry.
 */
export type DeduplicationResult =
  | { readonly type: 'opened'; readonly next: number }
  | { readonly type: 'done'; readonly outcome: Outcome }
  | { readonly type: 'expired' | 'resumed' | 'forgotten' | 'mismatched' | 'overtaken' | 'full' };

/**
 * Memory limit for sessions, without cached responses. It affects how the log is applied, so it must be the same on
 * every node.
 */
const maxTableBytes = 64 * 1024 * 1024;

/** Memory limit for cached responses. */
const maxResponseBytes = 64 * 1024 * 1024;

/**
 * The client sessions and their cached responses (thesis 6.3). The table depends only on the log, including cluster
 * time, so it is the same on every node at the same index.
 */
export class SessionTable {
  /**
   * Whether an evicted session's tombstone stays for the rest of its time to live. The first release drops it after
   * 50,000 more sessions have ended. All members must behave alike, so a log entry switches this on, and it is never
   * switched off.
   */
  keepsEvicted = false;
  private readonly sessions = new Map<string, Session>();
  /** Cluster time of the entry being applied. */
  private time = 0;
  private readonly recency = new LruList();
  private ended = new Tombstones();
  private sessionBytes = 0;
  private responseBytes = 0;

  /** Creates an empty table. `onEnded` is called for each session that ends. */
  constructor(private readonly onEnded: (id: string) => void) {}

  /** Creates a table from the bytes of `pieces`, without holding all of them at once. */
  static async read(onEnded: (id: string) => void, chunks: AsyncIterable<Uint8Array>): Promise<SessionTable> {
    const table = new SessionTable(onEnded);
    const reader = table.reader();
    for await (const chunk of chunks) reader.write(chunk);
    reader.end();
    return table;
  }

  get size(): number {
    return this.sessions.size;
  }

  /** Roughly what the table takes in memory. */
  get bytes(): number {
    return this.sessionBytes + this.responseBytes;
  }

  /**
   * Whether the table will soon evict sessions. It becomes true early enough for a lagging node to notice before they
   * begin.
   */
  get isCrowded(): boolean {
    return this.sessionBytes > maxTableBytes / 4;
  }

  hasOwner(id: string): boolean {
    return (this.sessions.get(id)?.holder ?? 0) !== 0;
  }

  /** Ends the sessions that have been idle for too long at this cluster time. */
  expire(time: number): void {
    this.time = time;
    this.ended.expire(time);
    for (let { oldest } = this.recency; oldest !== null && oldest.expiresAt <= time; { oldest } = this.recency) {
      this.end(oldest);
    }
  }

  /** Cluster time has jumped by `ms`: every session keeps the time that it had left. */
  postpone(ms: number): void {
    if (ms === 0) return;
    for (const session of this.recency) session.expiresAt += ms;
    this.ended.postpone(ms);
  }

  /** Deduplicates a request. Null means a new command, which the caller applies and then records. */
  decide(request: SessionRequest, time: number): DeduplicationResult | null {
    const { holder, sequence, acknowledged, command } = request;
    this.time = time;
    this.keepsEvicted ||= request.keepsEvicted === true;
    const session = this.find(request, time);
    if (typeof session === 'string') return { type: session };
    session.expiresAt = time + request.ttlMs;
    this.recency.renew(session);
    if (sequence === 0) {
      session.takenOverBy(holder);
      return { type: 'opened', next: session.highest + 1 };
    }
    const outcome = session.outcomes.get(sequence);
    if (outcome !== undefined) {
      // Two clients that resume one session may use the same sequence number, even for the same command.
      if (holder !== 0 && holder !== outcome.holder) return { type: 'resumed' };
      return outcome.fingerprint === crc32(command) ? { type: 'done', outcome } : { type: 'mismatched' };
    }
    if (sequence <= session.expiredUpTo) return { type: 'expired' };
    if (sequence <= session.acknowledged && !session.hasSkipped(sequence)) return { type: 'forgotten' };
    if (holder !== 0 && holder !== session.holder) return { type: 'resumed' };
    if (request.inOrder === true && sequence < session.highest) return { type: 'overtaken' };
    // Skip dropping cached responses if the client acknowledges nothing new. This is common, since all commands of a
    // batch acknowledge the same number.
    if (acknowledged <= session.acknowledged) return null;
    this.count(session, -1);
    session.acknowledge(acknowledged);
    this.count(session, 1);
    return null;
  }

  /** Caches the response to a newly applied command. */
  record({ id, sequence }: SessionRequest, outcome: Outcome): void {
    const session = this.sessions.get(id)!;
    session.keep(sequence, outcome);
    this.sessionBytes += outcomeBytes;
    this.responseBytes += outcome.data.length;
    this.makeRoom();
  }

  dropResponse({ id, sequence }: SessionRequest, kind: 'rejected' | 'lost'): void {
    const session = this.sessions.get(id);
    const outcome = session?.outcomes.get(sequence);
    if (session === undefined || outcome === undefined) return;
    const { index, term, holder, fingerprint } = outcome;
    session.outcomes.set(sequence, { index, term, holder, fingerprint, kind, data: '' });
    session.responseBytes -= lengthOf(outcome);
    this.responseBytes -= lengthOf(outcome);
  }

  /** The table as text; deterministic. */
  serialize(): string {
    return [...this.pieces()].join('');
  }

  /** Captures the table now. Each iteration of the result serializes that capture lazily, piece by piece. */
  pieces(): Iterable<string> {
    const image = {
      ended: this.ended.generations,
      keptUntil: this.keepsEvicted ? this.ended.keptUntil : undefined,
      sessions: columnsOf(this.recency),
    };
    return { [Symbol.iterator]: () => piecesOf(image) };
  }

  /** Returns a reader that fills this table, which must be new. */
  private reader(): TableReader {
    this.ended = new Tombstones([]);
    return new TableReader({
      generation: (tombstones) => this.ended.addGeneration(tombstones),
      keptUntil: (times) => {
        this.keepsEvicted = true;
        this.ended.keptUntil = times;
      },
      session: (session) => this.add(session),
    });
  }

  /** Finds the request's session, or opens it if the request may. `expired` if it has ended or never existed. */
  private find({ id, holder, sequence, ttlMs }: SessionRequest, time: number): Session | 'expired' | 'full' {
    const known = this.sessions.get(id);
    if (known !== undefined && known.expiresAt > time) return known;
    if (known !== undefined) this.end(known);
    const usedBefore = this.ended.highestOf(id);
    const opens = sequence === 0 || (holder === 0 && sequence <= openingNumbers && usedBefore === undefined);
    if (!opens) return 'expired';
    if (this.ended.isFull) return 'full';
    if (usedBefore !== undefined) this.ended.delete(id);
    const session = new Session(id, holder, time + ttlMs);
    session.highest = usedBefore ?? 0;
    session.acknowledged = session.highest;
    session.expiredUpTo = session.highest;
    if (session.highest > 0) session.skip();
    this.add(session);
    this.makeRoom();
    return session;
  }

  private add(session: Session): void {
    this.sessions.set(session.id, session);
    this.recency.add(session);
    this.count(session, 1);
  }

  private count({ bytes, responseBytes }: Session, sign: 1 | -1): void {
    this.sessionBytes += sign * bytes;
    this.responseBytes += sign * responseBytes;
  }

  /**
   * Enforces the memory limits: evicts the least recently used sessions, and drops cached responses down to half their
   * limit.
   */
  private makeRoom(): void {
    while (this.sessionBytes > maxTableBytes) this.end(this.recency.oldest!);
    if (this.responseBytes <= maxResponseBytes) return;
    for (const session of this.recency) {
      if (this.responseBytes <= maxResponseBytes / 2) return;
      this.count(session, -1);
      session.dropResults();
      this.count(session, 1);
    }
  }

  private end(session: Session): void {
    this.sessions.delete(session.id);
    this.recency.remove(session);
    this.count(session, -1);
    const keepUntil = this.keepsEvicted && session.expiresAt > this.time ? session.expiresAt : 0;
    this.ended.add(session.id, session.highest, this.time, keepUntil);
    this.onEnded(session.id);
  }
}
