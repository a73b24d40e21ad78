/*
 * A snapshot holds the session table as this JSON, in which every release has the same order of fields:
 *
 *   {"ended":[[[id,highest],…],…],"keptUntil":[time,…],"sessions":[{"id":…,"outcomes":[[sequence,outcome],…]},…]}
 */
import type { Tombstone } from './packed-tombstones.js';
import type { Outcome, Session } from './session.js';

interface TableImage {
  readonly ended: readonly Iterable<Tombstone>[];
  /** Present once the table keeps evicted sessions. */
  readonly keptUntil: readonly number[] | undefined;
  readonly sessions: SessionColumns;
}

/** A copy of the sessions in a sixth of their memory. Ids and outcomes never change, so they are shared. */
interface SessionColumns {
  readonly ids: readonly string[];
  /** For each session: its `numberFields`, how many outcomes it has, and the sequence number of each. */
  readonly numbers: Float64Array;
  readonly outcomes: readonly Outcome[];
}

const numberFields = ['holder', 'expiresAt', 'acknowledged', 'highest', 'expiredUpTo', 'skippedUpTo'] as const;

export type SessionImage = Pick<Session, 'id' | (typeof numberFields)[number]>;

/** A piece ends once it has this many characters, which take a few milliseconds to serialize. */
const pieceLength = 256 * 1024;

export function columnsOf(sessions: Iterable<Session>): SessionColumns {
  let sessionCount = 0;
  let outcomeCount = 0;
  for (const session of sessions) {
    sessionCount++;
    outcomeCount += session.outcomes.size;
  }
  const ids = new Array<string>(sessionCount);
  const numbers = new Float64Array(sessionCount * (numberFields.length + 1) + outcomeCount);
  const outcomes = new Array<Outcome>(outcomeCount);
  const next = { id: 0, number: 0, outcome: 0 };
  for (const session of sessions) {
    ids[next.id++] = session.id;
    for (const name of numberFields) numbers[next.number++] = session[name];
    numbers[next.number++] = session.outcomes.size;
    for (const [sequence, outcome] of session.outcomes) {
      numbers[next.number++] = sequence;
      outcomes[next.outcome++] = outcome;
    }
  }
  return { ids, numbers, outcomes };
}

export function* piecesOf({ ended, keptUntil, sessions }: TableImage): Generator<string> {
  for (const [i, generation] of ended.entries()) {
    yield* inPieces(generationText(generation, i === 0 ? '{"ended":[' : ','));
  }
  yield `]${keptUntil === undefined ? '' : `,"keptUntil":${JSON.stringify(keptUntil)}`},"sessions":[`;
  yield* inPieces(sessionsText(sessions));
  yield ']}';
}

function* inPieces(texts: Iterable<string>): Generator<string> {
  let piece = '';
  for (const text of texts) {
    piece += text;
    if (piece.length < pieceLength) continue;
    yield piece;
    piece = '';
  }
  if (piece !== '') yield piece;
}

function* generationText(generation: Iterable<Tombstone>, before: string): Generator<string> {
  yield `${before}[`;
  let separator = '';
  for (const tombstone of generation) {
    yield separator + JSON.stringify(tombstone);
    separator = ',';
  }
  yield ']';
}

function* sessionsText({ ids, numbers, outcomes }: SessionColumns): Generator<string> {
  const next = { number: 0, outcome: 0 };
  for (const [i, id] of ids.entries()) {
    const head: Record<string, unknown> = { id };
    for (const name of numberFields) head[name] = numbers[next.number++];
    yield `${i === 0 ? '' : ','}${JSON.stringify(head).slice(0, -1)},"outcomes":[`;
    const count = numbers[next.number++]!;
    for (let n = 0; n < count; n++) {
      yield (n === 0 ? '' : ',') + JSON.stringify([numbers[next.number++], outcomes[next.outcome++]]);
    }
    yield ']}';
  }
}
