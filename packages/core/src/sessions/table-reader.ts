import { RaftError } from '@raft/base';
import type { Tombstone } from './packed-tombstones.js';
import { type Outcome, Session } from './session.js';
import type { SessionImage } from './table-writer.js';

/** Receives the parts of a table in the order of its text. */
interface TableParts {
  generation(tombstones: Map<string, number>): void;
  keptUntil(times: readonly number[]): void;
  session(session: Session): void;
}

const [quote, backslash, openList, closeList, openObject, closeObject] = Buffer.from('"\\[]{}');

/** How many brackets are open inside each part of the text. */
const depthOf = { field: 2, generation: 3, tombstone: 4, session: 3, outcomes: 4, outcome: 5 };

/**
 * Reads the text of `table-writer.ts` in chunks of any size. It finds each part by counting brackets and parses it alone,
 * because parsing the whole text takes several times the memory of the table.
 */
export class TableReader {
  private depth = 0;
  private isInString = false;
  private isEscaped = false;
  /** The field of the table that is being read. */
  private field: string | undefined;
  private chunk: Buffer = Buffer.alloc(0);
  /** Where the current part begins in `chunk`, and what earlier chunks had of it. */
  private start = 0;
  private earlier: Buffer[] = [];
  private tombstones = new Map<string, number>();
  private session: Session | undefined;

  constructor(private readonly parts: TableParts) {}

  write(bytes: Uint8Array): void {
    this.chunk = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    this.start = 0;
    for (let at = 0; at < bytes.length; at++) {
      const byte = bytes[at];
      if (this.isEscaped) this.isEscaped = false;
      else if (byte === quote) this.isInString = !this.isInString;
      else if (this.isInString) this.isEscaped = byte === backslash;
      else if (byte === openList || byte === openObject) this.opened(++this.depth, at);
      else if (byte === closeList || byte === closeObject) this.closed(this.depth--, at + 1);
    }
    this.earlier.push(this.chunk.subarray(this.start));
  }

  end(): void {
    if (this.depth === 0 && this.field === 'sessions') return;
    throw new RaftError('RAFT_STORAGE_CORRUPT', 'the session table of a snapshot is incomplete');
  }

  private opened(depth: number, at: number): void {
    if (depth === depthOf.field) {
      this.field = /"(\w+)":$/.exec(this.take(at))?.[1];
    } else if (this.field === 'sessions' && depth === depthOf.outcomes) {
      this.session = sessionOf(JSON.parse(`${this.take(at)}[]}`));
    } else if (depth <= depthOf.outcome) {
      this.skip(at);
    }
  }

  private closed(depth: number, end: number): void {
    const { field, parts } = this;
    if (field === 'ended' && depth === depthOf.tombstone) {
      this.tombstones.set(...(JSON.parse(this.take(end)) as Tombstone));
    } else if (field === 'ended' && depth === depthOf.generation) {
      parts.generation(this.tombstones);
      this.tombstones = new Map();
    } else if (field === 'keptUntil' && depth === depthOf.field) {
      parts.keptUntil(JSON.parse(this.take(end)));
    } else if (field === 'sessions' && depth === depthOf.outcome) {
      this.session!.keep(...(JSON.parse(this.take(end)) as [number, Outcome]));
    } else if (field === 'sessions' && depth === depthOf.session) {
      parts.session(this.session!);
    }
  }

  private take(end: number): string {
    const { chunk, start, earlier } = this;
    this.skip(end);
    if (earlier.length === 0) return chunk.toString('utf8', start, end);
    return Buffer.concat([...earlier, chunk.subarray(start, end)]).toString();
  }

  private skip(end: number): void {
    this.start = end;
    if (this.earlier.length > 0) this.earlier = [];
  }
}

function sessionOf(image: SessionImage): Session {
  const session = new Session(image.id, image.holder, image.expiresAt);
  session.acknowledged = image.acknowledged;
  session.highest = image.highest;
  session.expiredUpTo = image.expiredUpTo;
  session.skippedUpTo = image.skippedUpTo;
  return session;
}
