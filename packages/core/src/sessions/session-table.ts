import { crc32 } from 'node:zlib';
import type { SessionRequest } from '../log/session-entry.js';
import { LruList } from './lru.js';
import { type Outcome, Session } from './session.js';
import { Tombstones } from './tombstones.js';

/**
 * What a session entry came to.
 *
 * - `opened`: the session belongs to the holder; `next` is the first number that was never used.
 * - `done`: the command was applied, by this entry or by an earlier one.
 * - `expired`: there is no such session any more.
 * - `resumed`: another `ClientSession` has taken the session over.
 * - `forgotten`: the client has said that it has seen the answer, or that it needs it no more.
 * - `mismatched`: the number belongs to another command.
 * - `full`: no session can be opened without forgetting one that a client may still retry.
 */
export type DeduplicationResult =
  | { readonly type: 'opened'; readonly next: number }
  | { readonly type: 'done'; readonly outcome: Outcome }
  | { readonly type: 'expired' | 'resumed' | 'forgotten' | 'mismatched' | 'full' };

/** A caller that numbers its commands itself opens a session by using it, with a number up to this. */
export const openingNumbers = 128;

/** Memory for all sessions but their answers. Part of what the log means: it must be the same on every node. */
const maxTableBytes = 64 * 1024 * 1024;

/** Memory for what the state machine answered. */
const maxAnswerBytes = 64 * 1024 * 1024;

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
  /** The one that was heard of longest ago first. */
  readonly sessions: readonly SessionImage[];
}

/**
 * Who the clients are and what they were answered (thesis 6.3). It changes by what is in the log alone, cluster time
 * included, so it is the same on every node at the same index.
 */
export class SessionTable {
  /**
   * An evicted session's tombstone stays for the rest of its time to live. The first release drops it after 50,000 more,
   * so this is switched on by an entry, and never off.
   */
  keepsEvicted: boolean;
  private readonly sessions = new Map<string, Session>();
  /** Cluster time of the entry being applied. */
  private time = 0;
  private readonly recency = new LruList();
  private readonly ended: Tombstones;
  private sessionBytes = 0;
  private answerBytes = 0;

  /** Empty, or as `serialize` has written it. `onEnded` hears of every session that ends from now on. */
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
    return this.sessionBytes + this.answerBytes;
  }

  /** Evictions are near, and early enough for a node that lags to notice before they begin. */
  get isCrowded(): boolean {
    return this.sessionBytes > maxTableBytes / 4;
  }

  /** Ends the sessions that have been silent for too long at this cluster time. */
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

  /** Decides about a request; null for a new command: it is to be applied, and then recorded. */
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
      // Two clients that go on with one session may number alike, and even ask for the same.
      if (holder !== 0 && holder !== outcome.holder) return { type: 'resumed' };
      return outcome.fingerprint === crc32(command) ? { type: 'done', outcome } : { type: 'mismatched' };
    }
    if (sequence <= session.expiredUpTo) return { type: 'expired' };
    if (sequence <= session.acknowledged && !session.hasSkipped(sequence)) return { type: 'forgotten' };
    if (holder !== 0 && holder !== session.holder) return { type: 'resumed' };
    this.change(session, () => session.acknowledge(acknowledged));
    return null;
  }

  /** The new command of a request was applied. */
  record({ id, sequence }: SessionRequest, outcome: Outcome): void {
    const session = this.sessions.get(id)!;
    this.change(session, () => session.keep(sequence, outcome));
    this.makeRoom();
  }

  /** The whole table as text, the same for equal tables. */
  serialize(): string {
    return [...this.pieces()].join('');
  }

  /** The text of the table as it is now, of which each piece is written only when it is asked for. */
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

  /** The session that is meant; one that the request may open is made. `expired` when it has ended, or never was. */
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

  private change(session: Session, change: () => void): void {
    this.count(session, -1);
    change();
    this.count(session, 1);
  }

  private count({ bytes, answerBytes }: Session, sign: 1 | -1): void {
    this.sessionBytes += sign * bytes;
    this.answerBytes += sign * answerBytes;
  }

  /** When memory is short, those that were silent for longest end; where answers take it, half of them are forgotten. */
  private makeRoom(): void {
    while (this.sessionBytes > maxTableBytes) this.end(this.recency.oldest!);
    if (this.answerBytes <= maxAnswerBytes) return;
    for (const session of this.recency) {
      if (this.answerBytes <= maxAnswerBytes / 2) return;
      this.change(session, () => session.loseAnswers());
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

/** Written in a few milliseconds. */
const sessionsPerPiece = 1_000;

function* piecesOf({ ended, keptUntil, sessions }: TableImage): Generator<string> {
  for (const [i, generation] of ended.entries()) yield `${i === 0 ? '{"ended":[' : ','}${JSON.stringify(generation)}`;
  yield `]${keptUntil === undefined ? '' : `,"keptUntil":${JSON.stringify(keptUntil)}`},"sessions":[`;
  for (let from = 0; from < sessions.length; from += sessionsPerPiece) {
    const piece = JSON.stringify(sessions.slice(from, from + sessionsPerPiece)).slice(1, -1);
    yield from === 0 ? piece : `,${piece}`;
  }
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
