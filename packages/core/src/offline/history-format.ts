import { type BatchOp, EntryBlock, EntryType, type KeyValue, type SnapshotMetadata } from '@raft/base';
import { newerFormat } from '@raft/base/internal';
import { logKey } from '../disk/keys.js';
import { decodeReplayRecord, type ReplayRecord, setReplayRecordUpTo } from '../disk/replay-records.js';
import { decodeConfiguration } from '../log/configuration.js';
import { corrupt, type OpenBackup } from './backup-format.js';

/*
 * The frames after a history's snapshot hold a stream of the store's records, which may span frames. Each has:
 *    u8   0 for a block of entries, 1 for a replay record
 *    u32  the length of its value, little-endian
 *         the value, as in the store
 * The blocks continue the snapshot without a gap. A replay record follows its last entry, and replaces an earlier one
 * with the same index. The stream may end anywhere, and an incomplete record does not count.
 */
const Kind = { block: 0, replayRecord: 1 } as const;
const headerBytes = 5;

export function encodeRecords(blocks: readonly EntryBlock[], replayRecords: readonly KeyValue[]): Buffer {
  const first = blocks.flatMap(({ bytes }) => recordOf(Kind.block, bytes));
  return Buffer.concat(first.concat(replayRecords.flatMap(({ value }) => recordOf(Kind.replayRecord, value))));
}

function recordOf(kind: number, value: Uint8Array): Uint8Array[] {
  const header = Buffer.allocUnsafe(headerBytes);
  header.writeUInt32LE(value.length, header.writeUInt8(kind));
  return [header, value];
}

/** The records of a history whose snapshot has been read. A backup has none. */
export async function* recordsOf({ header, rest }: OpenBackup): AsyncGenerator<EntryBlock | ReplayRecord> {
  let last = header.snapshot.index;
  while (rest !== null) {
    const start = await rest.takeUnlessCut(headerBytes);
    const value = start && (await rest.takeUnlessCut(start.readUInt32LE(1)));
    if (start === undefined || value === undefined) return;
    if (start[0] === Kind.replayRecord) {
      // As in the store, a corrupt one only leaves its entries unchecked.
      const record = decodeReplayRecord(value);
      if (record !== null) yield record;
      continue;
    }
    if (start[0] !== Kind.block) throw newerFormat(`a record of the history is of the kind ${start[0]}`);
    const block = EntryBlock.decode(value);
    if (block.firstIndex !== last + 1) throw corrupt(`it lacks entry ${last + 1}`);
    last = block.lastIndex;
    yield block;
  }
}

/** A state, and the writes that store the entries and replay records which lead from the file's snapshot to it. */
export interface Past extends Pick<SnapshotMetadata, 'index' | 'term' | 'clusterTime' | 'created' | 'configuration'> {
  readonly ops: readonly BatchOp[];
}

/** The state after the entry `end`, or the last one if the file ends earlier. Call it when the snapshot has been read. */
export async function readPast(open: OpenBackup, end = Number.POSITIVE_INFINITY): Promise<Past> {
  const ops: BatchOp[] = [];
  const past = { ...open.header.snapshot, ops };
  const blocks: EntryBlock[] = [];
  const termAt = (index: number): number | undefined => blocks.findLast((block) => block.firstIndex <= index)?.term;
  try {
    for await (const record of recordsOf(open)) {
      if (!(record instanceof EntryBlock)) {
        ops.push(...setReplayRecordUpTo(end, record, termAt));
        if (record.index > end) break;
      } else if (record.firstIndex <= end) {
        const block = record.slice(record.firstIndex, Math.min(record.lastIndex, end));
        blocks.push(block);
        ops.push({ type: 'set', key: logKey(block.firstIndex), value: block.bytes });
        Object.assign(past, stateAfter(block, past));
      }
    }
  } catch (error) {
    // Damage after `end` can only cost replay records, as a crash does.
    if (past.index < end) throw error;
  }
  return past;
}

function stateAfter(block: EntryBlock, before: Past): Omit<Past, 'ops'> {
  const { lastIndex: index, term, clusterTime, wallTime } = block;
  const change = block.has(EntryType.config) && block.entries().findLast(({ type }) => type === EntryType.config);
  const configuration = change ? decodeConfiguration(change.data) : before.configuration;
  return { index, term, clusterTime, created: wallTime || before.created, configuration };
}
