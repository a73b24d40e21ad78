import type { BatchOp, RangeOptions } from '@raft/core';
import type { BatchSize, KeyRange, StoredRecord } from '@raft/core/storage';
import type { FileOptions } from '../open-file.js';
import type { ThreadChannel } from './channel.js';
import { type Frame, fieldBytes } from './frame.js';

/** The first number of a request. The frequent operations have their arguments in the frame, the others in a note. */
export const requests = { write: 0, get: 1, getRange: 2, command: 3 } as const;

export type OpenRequest = Pick<FileOptions, 'file' | 'descriptor' | 'settings' | 'allowsLoss'>;

export type Command =
  | { readonly name: 'load'; readonly module: string }
  | { readonly name: 'open'; readonly request: OpenRequest }
  | { readonly name: 'merge' | 'checkpoint' | 'compact' | 'check' | 'acceptLoss' | 'close' };

const opTypes = { set: 0, delete: 1, deleteRange: 2 } as const;

export function putWrite(channel: ThreadChannel, ops: readonly BatchOp[], flush: boolean, size: BatchSize): void {
  // `size.bytes` does not count the ends of ranges.
  let bytes = (5 + 3 * ops.length) * fieldBytes + size.bytes;
  if (size.hasRange) for (const op of ops) if (op.type === 'deleteRange') bytes += op.start.length + op.end.length;
  const frame = channel.frameFor(bytes).putNumber(requests.write).putNumber(Number(flush));
  frame.putNumber(ops.length).putNumber(size.bytes).putNumber(Number(size.hasRange));
  for (const op of ops) {
    frame.putNumber(opTypes[op.type]);
    if (op.type === 'set') frame.putBytes(op.key).putBytes(op.value);
    else if (op.type === 'delete') frame.putBytes(op.key);
    else frame.putBytes(op.start).putBytes(op.end);
  }
}

function takeOp(frame: Frame): BatchOp {
  const type = frame.number();
  if (type === opTypes.set) return { type: 'set', key: frame.bytes(), value: frame.bytes() };
  if (type === opTypes.delete) return { type: 'delete', key: frame.bytes() };
  return { type: 'deleteRange', start: frame.bytes(), end: frame.bytes() };
}

export function takeWrite(frame: Frame): [ops: BatchOp[], flush: boolean, size: BatchSize] {
  const flush = frame.number() === 1;
  const size = { steps: frame.number(), bytes: frame.number(), hasRange: frame.number() === 1 };
  const ops: BatchOp[] = [];
  while (ops.length < size.steps) ops.push(takeOp(frame));
  return [ops, flush, size];
}

export function putGet(channel: ThreadChannel, key: Uint8Array): void {
  const frame = channel.frameFor(2 * fieldBytes + key.length);
  frame.putNumber(requests.get).putBytes(key);
}

export function putRange(channel: ThreadChannel, { start, end }: KeyRange, { limit = 0, reverse }: RangeOptions): void {
  const frame = channel.frameFor(5 * fieldBytes + start.length + end.length).putNumber(requests.getRange);
  frame.putBytes(start).putBytes(end).putNumber(limit);
  frame.putNumber(reverse ? 1 : 0);
}

export function takeRange(frame: Frame): [KeyRange, RangeOptions] {
  const range = { start: frame.bytes(), end: frame.bytes() };
  const limit = frame.number();
  return [range, { ...(limit > 0 && { limit }), reverse: frame.number() === 1 }];
}

export function putCommand(channel: ThreadChannel, command: Command): void {
  channel.frameFor(fieldBytes).putNumber(requests.command);
  channel.post({ type: 'value', value: command });
}

const isStorable = ({ key, value, sum }: StoredRecord): boolean =>
  key instanceof Uint8Array && value instanceof Uint8Array && typeof sum === 'number';

/** A corrupt row can have columns of other types. It is sent with a sum that no record has. */
function wellFormed(record: StoredRecord): StoredRecord {
  if (isStorable(record)) return record;
  const key = record.key instanceof Uint8Array ? record.key : Buffer.from(String(record.key));
  return { key, value: new Uint8Array(0), sum: Number.NaN };
}

export function putRecords(channel: ThreadChannel, found: readonly StoredRecord[]): void {
  const records = found.map(wellFormed);
  const bytes = records.reduce((sum, { key, value }) => sum + 3 * fieldBytes + key.length + value.length, fieldBytes);
  const frame = channel.frameFor(bytes).putNumber(records.length);
  for (const { key, value, sum } of records) frame.putBytes(key).putBytes(value).putNumber(sum);
}

export function takeRecords(frame: Frame, copy: (bytes: Uint8Array) => Uint8Array): StoredRecord[] {
  const records: StoredRecord[] = [];
  for (let left = frame.number(); left > 0; left--) {
    records.push({ key: copy(frame.bytes()), value: copy(frame.bytes()), sum: frame.number() });
  }
  return records;
}
