import { RaftError } from '../contracts/errors.js';
import type { SnapshotMetadata } from '../contracts/messages.js';
import { newerFormat } from '../contracts/newer-format.js';
import type { SnapshotContext } from '../contracts/state-machine.js';
import { restoredIndexAt } from '../log/origin.js';

/*
 * The bytes of a snapshot:
 *    0 u8   version; 4 is taken by checkpoint.ts
 *    1 u32  little-endian, bytes of the sessions
 *    5 u32  only in version 3: little-endian, the application version
 *           the sessions, as UTF-8 text
 *           the state machine's own bytes
 */
const version = 1;
/**
 * The snapshot format version for a session table that remembers evicted sessions. The layout is that of version 1, but
 * the first release would misread the table.
 */
const keepsEvictedVersion = 2;
/**
 * The snapshot format version whose header includes the application version. It is used once that version is above 1.
 */
const withApplicationVersion = 3;
const headerBytes = 5;

/** The state of a node at one index. */
export interface State {
  /** The text of a `SessionTable`. */
  readonly sessions: string;
  readonly applicationVersion: number;
  /** The state machine's own bytes. */
  readonly machine: AsyncIterable<Uint8Array>;
}

/**
 * Starts a stream now and returns an equivalent one: a generator has run up to its first `await` or `yield` when this
 * returns. A node does this with the stream of `StateMachine.snapshot`, and tests can do the same.
 */
export function startStream(stream: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  const parts = stream[Symbol.asyncIterator]();
  let first: Promise<IteratorResult<Uint8Array>> | null = parts.next();
  // Avoids an unhandled rejection. The reader of the stream still gets the error.
  first.catch(() => {});
  const next = (): Promise<IteratorResult<Uint8Array>> => {
    const result = first ?? parts.next();
    first = null;
    return result;
  };
  let closing: Promise<unknown> | undefined;
  const end = async (): Promise<IteratorResult<Uint8Array>> => {
    closing ??= Promise.resolve(parts.return?.());
    await closing;
    return { done: true, value: undefined };
  };
  return { [Symbol.asyncIterator]: () => ({ next, return: end }) };
}

/** @deprecated Use `startStream`. */
export const begun: typeof startStream = startStream;

/**
 * Builds the stream of a snapshot. The session table may be large, so this yields to the event loop after each piece.
 */
export async function* joinState(
  sessions: Iterable<string>,
  machine: AsyncIterable<Uint8Array> | readonly Uint8Array[],
  turn: () => Promise<void> = () => Promise.resolve(),
  keepsEvicted = false,
  applicationVersion = 1,
): AsyncGenerator<Uint8Array> {
  const pieces: Buffer[] = [];
  for (const piece of sessions) {
    pieces.push(Buffer.from(piece));
    await turn();
  }
  const header = Buffer.alloc(applicationVersion > 1 ? headerBytes + 4 : headerBytes);
  header[0] = keepsEvicted ? keepsEvictedVersion : version;
  if (applicationVersion > 1) {
    header[0] = withApplicationVersion;
    header.writeUInt32LE(applicationVersion, headerBytes);
  }
  header.writeUInt32LE(
    pieces.reduce((bytes, { length }) => bytes + length, 0),
    1,
  );
  yield header;
  yield* pieces;
  yield* machine;
}

/** The context for `StateMachine.restore`. */
export function restoreContext(snapshot: SnapshotMetadata, applicationVersion: number): SnapshotContext {
  const restoredIndex = restoredIndexAt(snapshot);
  return { version: applicationVersion, index: snapshot.index, ...(restoredIndex > 0 && { restoredIndex }) };
}

/** Throws `RAFT_UNSUPPORTED_VERSION` when the snapshot that begins with these bytes has a newer format. */
export function checkStateVersion(first: Uint8Array): void {
  const found = first[0] ?? 0;
  if (found < version || found > withApplicationVersion) throw newerFormat(`a snapshot has version ${found}`);
}

/** Verifies a snapshot by reading it to its end. Throws if it is corrupt or has a newer format. */
export async function readThrough(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
  let isFirst = true;
  for await (const chunk of snapshot) {
    if (isFirst) checkStateVersion(chunk);
    isFirst = false;
  }
}

/** Splits the stream of a snapshot. The caller reads or closes the remainder through `machine`. */
export async function splitState(stream: AsyncIterable<Uint8Array>): Promise<State> {
  const chunks = stream[Symbol.asyncIterator]();
  let read: Uint8Array = new Uint8Array(0);
  const atLeast = async (bytes: number): Promise<Buffer> => {
    const parts = [read];
    for (let length = read.length; length < bytes; length += parts.at(-1)!.length) {
      const { done, value } = await chunks.next();
      if (done === true)
        throw new RaftError('RAFT_STORAGE_CORRUPT', 'a snapshot is truncated before its state machine data');
      parts.push(value);
    }
    const joined = Buffer.concat(parts);
    read = joined;
    return joined;
  };
  const header = await atLeast(headerBytes);
  checkStateVersion(header);
  const start = header[0] === withApplicationVersion ? headerBytes + 4 : headerBytes;
  const end = start + header.readUInt32LE(1);
  const section = await atLeast(end);
  return {
    applicationVersion: start > headerBytes ? section.readUInt32LE(headerBytes) : 1,
    sessions: section.toString('utf8', start, end),
    machine: rest(section.subarray(end), chunks),
  };
}

async function* rest(first: Uint8Array, chunks: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array> {
  if (first.length > 0) yield first;
  yield* { [Symbol.asyncIterator]: () => chunks };
}
