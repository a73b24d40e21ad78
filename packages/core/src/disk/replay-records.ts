import { Buffer } from 'node:buffer';
import type { BatchOp, Storage } from '@raft/base';
import type { RaftLog } from '../log/raft-log.js';
import { replayEnd, replayKey } from './keys.js';
import { OutcomeList, rejectedOutcome, succeededOutcome, unpackOutcomes } from './outcome-list.js';
import { decodeRecord, isCorruption, setRecord } from './record.js';

const pageRecords = 1_000;

/** What the application's code did with some entries, so that a replay can be compared with it. */
export interface ReplayRecord {
  /** The last of those entries. */
  readonly index: number;
  readonly term: number;
  /** For each entry, its index and its outcome: see `outcome-list.ts`. */
  readonly outcomes: readonly (readonly [index: number, outcome: number])[];
  /** The digest of each state machine after the last entry, by name. */
  readonly digests?: Readonly<Record<string, string>>;
}

/** A `ReplayRecord` before it is written. `calls` has the bytes of an `OutcomeList`, and `outcomes` repeats its rejections. */
export interface PackedReplayRecord extends ReplayRecord {
  readonly calls: Buffer;
}

/**
 * A record on disk, with `calls` as base64. Up to 0.14.0, all outcomes were in `outcomes` or in `packed`, with hashes of
 * another algorithm. That release reads only the rejections and digests of today's records.
 */
interface StoredReplayRecord extends ReplayRecord {
  readonly calls?: string;
  readonly packed?: string;
}

export function setReplayRecord(record: PackedReplayRecord): BatchOp {
  const stored: StoredReplayRecord = { ...record, calls: record.calls.toString('base64') };
  return setRecord(replayKey(record.index), stored);
}

/** Stores the part of a record up to the entry `end`, if it has one. Digests describe the state after the whole record. */
export function setReplayRecordUpTo(
  end: number,
  { outcomes, digests, index }: ReplayRecord,
  termAt: (index: number) => number | undefined,
): BatchOp[] {
  const list = new OutcomeList();
  // A record of 0.14.0 lists its rejections last.
  for (const [at, outcome] of outcomes.toSorted(([a], [b]) => a - b)) if (at <= end) list.add(at, outcome);
  const term = termAt(list.lastIndex);
  if (term === undefined) return [];
  return [
    setReplayRecord({ index: list.lastIndex, term, ...list.take(), ...(index <= end && digests && { digests }) }),
  ];
}

/** Null if the record is corrupt. */
export function decodeReplayRecord(value: Uint8Array): ReplayRecord | null {
  const record = decodeRecord<StoredReplayRecord>(value);
  return record && unpacked(record);
}

function unpacked({ calls, packed, ...record }: StoredReplayRecord): ReplayRecord {
  const listed = unpackOutcomes(Buffer.from(calls ?? packed ?? '', 'base64'), record.index);
  return { ...record, outcomes: calls === undefined ? [...listed, ...record.outcomes].map(withoutHash) : listed };
}

function withoutHash([index, outcome]: readonly [number, number]): [number, number] {
  return [index, outcome === rejectedOutcome ? outcome : succeededOutcome];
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
    for (let start: Uint8Array = replayKey(0); ;) {
      const page = await storage.getRange(start, replayEnd, { limit: pageRecords });
      for (const { value } of page) {
        const record = decodeRecord<StoredReplayRecord>(value);
        found ??= [];
        // Skip a record whose index and term are not in the log: its entry was lost to corruption, or replaced in a
        // recovery.
        if (record !== null && record.index > after && log.matches(record.index, record.term))
          found.push(unpacked(record));
      }
      if (page.length < pageRecords) return found;
      start = Buffer.concat([page.at(-1)!.key, Buffer.alloc(1)]);
    }
  } catch (error) {
    if (!isCorruption(error)) throw error;
    return found ?? [];
  }
}
