import { Buffer } from 'node:buffer';
import type { BatchOp, Storage } from '@raft/base';
import type { RaftLog } from '../log/raft-log.js';
import { replayEnd, replayKey } from './keys.js';
import { unpackOutcomes } from './outcome-list.js';
import { decodeRecord, isCorruption, setRecord } from './record.js';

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

/** A `ReplayRecord` before it is written, with the bytes of an `OutcomeList`. */
export interface PackedReplayRecord extends Omit<ReplayRecord, 'outcomes'> {
  readonly packed: Buffer;
}

/** A record on disk. It has its outcomes either as pairs, or as base64 in `packed`. */
interface StoredReplayRecord extends ReplayRecord {
  readonly packed?: string;
}

/** @param as `pairs` takes four times the bytes, and is the only form that 0.13.0 checks */
export function setReplayRecord({ packed, ...rest }: PackedReplayRecord, as: 'pairs' | 'packed'): BatchOp {
  const record: StoredReplayRecord =
    as === 'pairs'
      ? { ...rest, outcomes: unpackOutcomes(packed, rest.index) }
      : { ...rest, outcomes: [], packed: packed.toString('base64') };
  return setRecord(replayKey(rest.index), record);
}

function unpacked({ packed, ...record }: StoredReplayRecord): ReplayRecord {
  if (packed === undefined) return record;
  return { ...record, outcomes: unpackOutcomes(Buffer.from(packed, 'base64'), record.index) };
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
