import { crc32 } from 'node:zlib';
import type { SessionRequest } from '../log/session-entry.js';
import { LruList } from './lru.js';
import { lengthOf, type Outcome, outcomeBytes, Session } from './session.js';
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

/** A caller that assigns sequence numbers itself opens a session implicitly, with a number up to this. */
export const openingNumbers = 128;

/** `ClientSession` and `@raft/client` make ids of this shape, so that any node can tell them from a caller's own. */
export function isGeneratedId(id: string): boolean {
  return /^~[\w-]{16,22}$/.test(id);
}

/**
 * Memory limit for sessions, without cached responses. It affects how the log is applied, so it must be the same on
 * every node.
 */
const maxTableBytes = 64 * 1024 * 1024;

/** Memory limit for cached responses. */
const maxResponseBytes = 64 * 1024 * 1024;

type SessionImage = Pick<
  Session,
  'id' | 'holder' | 'expiresAt' | 'acknowledged' | 'highest' | 'expiredUpTo' | 'skippedUpTo'
> & {
  readonly outcomes: readonly (readonly [sequence: number, outcome: Outcome])[];
};

interface TableImage {
  readonly ended: Tombstones['generations'];
  /** Present once the table keeps evicted sessions. */
  readonly keptUntil?: Tombstones['keptUntil'];
  /** Least recently used first. */
  readonly sessions: readonly SessionImage[];
}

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
  keepsEvicted: boolean;
  private readonly sessions = new Map<string, Session>();
  /** Cluster time of the entry being applied. */
  private time = 0;
  private readonly recency = new LruList();
  private readonly ended: Tombstones;
  private sessionBytes = 0;
  private responseBytes = 0;

  /** Creates an empty table, or one from the output of `serialize`. `onEnded` is called for each session that ends. */
  constructor(
    private readonly onEnded: (id: string) => void,
    text?: string,
  ) {
    const image = text === undefined ? undefined : (JSON.parse(text) as TableImage);
    this.ended = new Tombstones(image?.ended, image?.keptUntil);
    this.keepsEvicted = image?.keptUntil !== undefined;
    for (const session of image?.sessions ?? []) this.add(restored(session));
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
    // The commands of one frame acknowledge the same number, so only the first has something to drop.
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
    session.outcomes.set(sequence, { ...outcome, kind, data: '' });
    session.responseBytes -= lengthOf(outcome);
    this.responseBytes -= lengthOf(outcome);
  }

  /** The table as text; deterministic. */
  serialize(): string {
    return [...this.pieces()].join('');
  }

  /** Captures the table now, and serializes it lazily, piece by piece. */
  pieces(): Iterable<string> {
    const sessions = [...this.recency].map((session): SessionImage => {
      const { id, holder, expiresAt, acknowledged, highest, expiredUpTo, skippedUpTo, outcomes } = session;
      const numbers = { acknowledged, highest, expiredUpTo, skippedUpTo };
      return { id, holder, expiresAt, ...numbers, outcomes: [...outcomes] };
    });
    return piecesOf({
      ended: this.ended.generations,
      ...(this.keepsEvicted && { keptUntil: this.ended.keptUntil }),
      sessions,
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
    this.ended.delete(id);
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

/** Sessions per piece of a snapshot: few enough to serialize in a few milliseconds. */
const sessionsPerPiece = 1_000;
const maxPieceLength = 4 * 1024 * 1024;

function* piecesOf({ ended, keptUntil, sessions }: TableImage): Generator<string> {
  for (const [i, generation] of ended.entries()) yield `${i === 0 ? '{"ended":[' : ','}${JSON.stringify(generation)}`;
  yield `]${keptUntil === undefined ? '' : `,"keptUntil":${JSON.stringify(keptUntil)}`},"sessions":[`;
  for (let from = 0; from < sessions.length; from += sessionsPerPiece) {
    const some = sessions.slice(from, from + sessionsPerPiece);
    const length = some.reduce((sum, { outcomes }) => outcomes.reduce((own, [, one]) => own + lengthOf(one), sum), 0);
    if (length <= maxPieceLength) yield `${from === 0 ? '' : ','}${JSON.stringify(some).slice(1, -1)}`;
    else for (const [i, session] of some.entries()) yield* largePiecesOf(session, from + i === 0 ? '' : ',');
  }
  yield ']}';
}

/** Serializes a session with large responses, yielding one piece of text per response. */
function* largePiecesOf(session: SessionImage, separator: string): Generator<string> {
  yield separator + JSON.stringify({ ...session, outcomes: [] }).slice(0, -']}'.length);
  for (const [i, outcome] of session.outcomes.entries()) yield `${i === 0 ? '' : ','}${JSON.stringify(outcome)}`;
  yield ']}';
}

function restored(image: SessionImage): Session {
  const session = new Session(image.id, image.holder, image.expiresAt);
  for (const [sequence, outcome] of image.outcomes) session.keep(sequence, outcome);
  session.acknowledged = image.acknowledged;
  session.highest = image.highest;
  session.expiredUpTo = image.expiredUpTo;
  session.skippedUpTo = image.skippedUpTo;
  return session;
}
