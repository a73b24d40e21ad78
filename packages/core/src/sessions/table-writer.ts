/*
 * A snapshot holds the session table as this JSON, in which every release has the same order of fields:
 *
 *   {"ended":[[[id,highest],…],…],"keptUntil":[time,…],"sessions":[{"id":…,"outcomes":[[sequence,outcome],…]},…]}
 */
import type { Tombstone } from './packed-tombstones.js';
import { lengthOf, type Outcome, type Session } from './session.js';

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

type NumberedOutcome = readonly [sequence: number, outcome: Outcome];

export interface SessionImage extends Pick<Session, 'id' | (typeof numberFields)[number]> {
  readonly outcomes: NumberedOutcome[];
}

/** A piece ends once it has this many characters, which take a few milliseconds to serialize. */
const pieceLength = 256 * 1024;

// Estimates of the characters in each part's JSON.
const tombstoneLength = ([id]: Tombstone): number => id.length + 8;
const outcomeLength = ([, outcome]: NumberedOutcome): number => lengthOf(outcome) + 100;
const sessionLength = ({ id, outcomes }: SessionImage): number =>
  outcomes.reduce((sum, outcome) => sum + outcomeLength(outcome), id.length + 120);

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
    yield* inPieces(listText(i === 0 ? '{"ended":[' : ',', generation, tombstoneLength));
  }
  yield `]${keptUntil === undefined ? '' : `,"keptUntil":${JSON.stringify(keptUntil)}`},"sessions":[`;
  yield* inPieces(sessionsText(sessions));
  yield ']}';
}

/** Joins short texts, because each piece costs its snapshot an event-loop iteration. */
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

function* sessionsText(sessions: SessionColumns): Generator<string> {
  let separator = '';
  for (const batch of batchesOf(imagesOf(sessions), sessionLength)) {
    if (sessionLength(batch[0]!) > pieceLength) yield* largeSessionText(separator, batch[0]!);
    else yield separator + itemsText(batch);
    separator = ',';
  }
}

function* largeSessionText(before: string, { outcomes, ...head }: SessionImage): Generator<string> {
  yield* listText(`${before}${JSON.stringify(head).slice(0, -1)},"outcomes":`, outcomes, outcomeLength);
  yield '}';
}

function* listText<T>(before: string, items: Iterable<T>, estimate: (item: T) => number): Generator<string> {
  yield `${before}[`;
  let separator = '';
  for (const batch of batchesOf(items, estimate)) {
    yield separator + itemsText(batch);
    separator = ',';
  }
  yield ']';
}

/** One call of `JSON.stringify` for many items is much faster than one for each. */
const itemsText = (items: readonly unknown[]): string => JSON.stringify(items).slice(1, -1);

/** Groups the items into batches that fit a piece. A longer item is alone in its batch. */
function* batchesOf<T>(items: Iterable<T>, estimate: (item: T) => number): Generator<T[]> {
  let batch: T[] = [];
  let batchLength = 0;
  for (const item of items) {
    const length = estimate(item);
    if (batch.length > 0 && batchLength + length > pieceLength) {
      yield batch;
      batch = [];
      batchLength = 0;
    }
    batch.push(item);
    batchLength += length;
  }
  if (batch.length > 0) yield batch;
}

function* imagesOf({ ids, numbers, outcomes }: SessionColumns): Generator<SessionImage> {
  const next = { number: 0, outcome: 0 };
  const take = (): number => numbers[next.number++]!;
  for (const id of ids) {
    // In the order of `numberFields`.
    const image: SessionImage = {
      id,
      holder: take(),
      expiresAt: take(),
      acknowledged: take(),
      highest: take(),
      expiredUpTo: take(),
      skippedUpTo: take(),
      outcomes: [],
    };
    for (let left = take(); left > 0; left--) image.outcomes.push([take(), outcomes[next.outcome++]!]);
    yield image;
  }
}
