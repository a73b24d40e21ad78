import type { BatchOp, Storage } from '../contracts/storage.js';
import type { RaftLog } from '../log/raft-log.js';
import { replayEnd, replayKey } from './keys.js';
import { decodeRecord, frame, isCorruption } from './record.js';

const pageRecords = 1_000;

/** What the application's code did with some entries, so that a replay can be compared with it. */
export interface ReplayRecord {
  /** The last of those entries. */
  readonly index: number;
  readonly term: number;
  /** For each entry, its index and the hash of its outcome. */
  readonly outcomes: readonly (readonly [index: number, outcome: number])[];
  /** The digest of each state machine after the last entry, by name. */
  readonly digests?: Readonly<Record<string, string>>;
}

/** A `ReplayRecord` before it is written. `outcomes` has the index and the outcome of each entry in turn. */
export interface FlatReplayRecord extends Omit<ReplayRecord, 'outcomes'> {
  readonly outcomes: readonly number[];
}

/** The most bytes of one outcome's JSON: a safe integer, a signed 32-bit number, and four marks. */
const maxOutcomeBytes = 16 + 11 + 4;
const open = 0x5b;
const close = 0x5d;
const comma = 0x2c;
const minus = 0x2d;
const zero = 0x30;

/** Writes the JSON of a `ReplayRecord`. An array and a string for each command would slow down a busy node. */
export function setReplayRecord({ outcomes, ...rest }: FlatReplayRecord): BatchOp {
  const head = `${JSON.stringify(rest).slice(0, -1)},"outcomes":[`;
  const json = Buffer.allocUnsafe(Buffer.byteLength(head) + (outcomes.length / 2) * maxOutcomeBytes + 2);
  let at = json.write(head);
  for (let i = 0; i < outcomes.length; i += 2) {
    if (i > 0) json[at++] = comma;
    json[at++] = open;
    at = writeInteger(json, at, outcomes[i]!);
    json[at++] = comma;
    at = writeInteger(json, at, outcomes[i + 1]!);
    json[at++] = close;
  }
  at += json.write(']}', at);
  return { type: 'set', key: replayKey(rest.index), value: frame(json.subarray(0, at)) };
}

/** Returns the position after the number. */
function writeInteger(json: Buffer, at: number, value: number): number {
  let start = at;
  if (value < 0) json[start++] = minus;
  let rest = Math.abs(value);
  let end = start + 1;
  for (let limit = 10; limit <= rest; limit *= 10) end++;
  for (let i = end - 1; i >= start; i--) {
    const tens = Math.floor(rest / 10);
    json[i] = zero + (rest - 10 * tens);
    rest = tens;
  }
  return end;
}

/** Removes the records up to `index`, or all of them. */
export function removeReplayRecords(index?: number): BatchOp {
  return { type: 'deleteRange', start: replayKey(0), end: index === undefined ? replayEnd : replayKey(index + 1) };
}

/**
 * The records of the entries that `log` has after its snapshot, in order. Null if the storage has no record at all.
 * A corrupt record counts as missing: it holds no data, so its entries are merely not checked.
 */
export async function readReplayRecords(storage: Storage, log: RaftLog): Promise<ReplayRecord[] | null> {
  let found: ReplayRecord[] | null = null;
  const after = log.snapshot?.index ?? 0;
  try {
    for (let start: Uint8Array = replayKey(0); ; ) {
      const page = await storage.getRange(start, replayEnd, { limit: pageRecords });
      for (const { value } of page) {
        const record = decodeRecord<ReplayRecord>(value);
        found ??= [];
        // Skip a record whose index and term are not in the log: its entry was lost to corruption, or replaced in a
        // recovery.
        if (record !== null && record.index > after && log.matches(record.index, record.term)) found.push(record);
      }
      if (page.length < pageRecords) return found;
      start = Buffer.concat([page.at(-1)!.key, Buffer.alloc(1)]);
    }
  } catch (error) {
    if (!isCorruption(error)) throw error;
    return found ?? [];
  }
}
