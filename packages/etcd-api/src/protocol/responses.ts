/** The responses that can be large. Their lists are written by hand, by the field numbers of `proto.ts`. */
import { byteLengthOfText, bytesOfText, type EtcdEvent, type EtcdOutcome, type EtcdPair } from '@raft/kv/etcd';
import { type Body, type ChunkWriter, delimitedSize, type Part, type Repeated, varintSize } from '../grpc/body.js';
import type { Messages } from './messages.js';

/** What a pair takes on the heap while it waits. Its value is shared with the map, unless that has been overwritten since. */
export const pairBytes = 100;

/** The watchers of one event come one after another, so they share the bytes of its value and of the previous one. */
const lastValues: { readonly text: string; readonly bytes: Buffer }[] = [];

function valueBytes(text: string): Buffer {
  if (text.length < 16 * 1024) return bytesOfText(text);
  const known = lastValues.find((value) => value.text === text) ?? { text, bytes: bytesOfText(text) };
  if (!lastValues.includes(known) && lastValues.push(known) > 2) lastValues.shift();
  return known.bytes;
}

const numberSize = (value: number): number => (value === 0 ? 0 : 1 + varintSize(value));
const bytesSize = (length: number): number => (length === 0 ? 0 : delimitedSize(length));

/** A lease id has up to 64 bits, and can be negative. */
function idField(field: number, id: string): Uint8Array {
  const bytes = [field * 8];
  let rest = BigInt.asUintN(64, BigInt(id));
  for (; rest >= 0x80n; rest >>= 7n) bytes.push(0x80 + Number(rest & 0x7fn));
  return Uint8Array.of(...bytes, Number(rest));
}

function pairSize({ key, text, created, modified, writes, lease }: EtcdPair): number {
  const numbers = numberSize(created) + numberSize(modified) + numberSize(writes);
  return (
    bytesSize(key.length) + numbers + bytesSize(byteLengthOfText(text)) + (lease === '' ? 0 : idField(6, lease).length)
  );
}

function writeNumber(out: ChunkWriter, field: number, value: number): void {
  if (value === 0) return;
  out.varint(field * 8);
  out.varint(value);
}

function writePair(out: ChunkWriter, field: number, pair: EtcdPair): void {
  out.delimited(field, pairSize(pair));
  out.delimited(1, pair.key.length);
  out.byteString(pair.key);
  writeNumber(out, 2, pair.created);
  writeNumber(out, 3, pair.modified);
  writeNumber(out, 4, pair.writes);
  const value = valueBytes(pair.text);
  if (value.length > 0) out.delimited(5, value.length);
  out.bytes(value);
  if (pair.lease !== '') out.bytes(idField(6, pair.lease));
}

function repeated<T>(
  field: number,
  items: readonly T[],
  sizeOf: (item: T) => number,
  write: (out: ChunkWriter, item: T) => void,
): Repeated {
  return {
    field,
    length: items.length,
    sizeAt: (i) => delimitedSize(sizeOf(items[i]!)),
    writeAt: (i, out) => write(out, items[i]!),
  };
}

export function pairList(field: number, pairs: readonly EtcdPair[]): Repeated {
  return repeated(field, pairs, pairSize, (out, pair) => writePair(out, field, pair));
}

/** The keys of `LeaseTimeToLiveResponse`. */
export function keyList(keys: readonly string[]): Repeated {
  return repeated(
    5,
    keys,
    ({ length }) => length,
    (out, key) => {
      out.delimited(5, key.length);
      out.byteString(key);
    },
  );
}

/** The leases of `LeaseLeasesResponse`. */
export function leaseList(ids: readonly string[]): Repeated {
  return repeated(
    2,
    ids,
    (id) => idField(1, id).length,
    (out, id) => {
      const bytes = idField(1, id);
      out.delimited(2, bytes.length);
      out.bytes(bytes);
    },
  );
}

/** The events of `WatchResponse`. */
export function eventList(events: readonly EtcdEvent[], withPrevious: boolean): Repeated {
  const pairOf = ({ key, revision, pair }: EtcdEvent): EtcdPair =>
    pair ?? { key, text: '', created: 0, modified: revision, writes: 0, lease: '' };
  const sizeOf = (event: EtcdEvent): number => {
    const previous = withPrevious && event.previous !== null ? delimitedSize(pairSize(event.previous)) : 0;
    return numberSize(Number(event.pair === null)) + delimitedSize(pairSize(pairOf(event))) + previous;
  };
  return repeated(11, events, sizeOf, (out, event) => {
    out.delimited(11, sizeOf(event));
    writeNumber(out, 1, Number(event.pair === null));
    writePair(out, 2, pairOf(event));
    if (withPrevious && event.previous !== null) writePair(out, 3, event.previous);
  });
}

/** The field of `ResponseOp` for each operation. */
const innerFields = { range: 1, put: 2, delete: 3, txn: 4 } as const;

/** Makes the responses of the KV service. `maxValueBytes` caps what the budget counts for the values of one. */
export function kvResponder(messages: Messages, maxValueBytes: number): (outcome: EtcdOutcome, header: object) => Body {
  const [range, put, deleteRange, txn] = ['Range', 'Put', 'DeleteRange', 'Txn'].map((name) =>
    messages.encoder(`${name}Response`),
  );
  const partsOf = (outcome: EtcdOutcome, header: object): Part[] => {
    if (outcome.op === 'txn') {
      // etcd gives an inner response only its revision, and a nested transaction not even that.
      const responses = outcome.outcomes.map((inner): Part => {
        const parts = partsOf(inner, inner.op === 'txn' ? {} : { revision: inner.revision });
        return { field: 3, parts: [{ field: innerFields[inner.op], parts }] };
      });
      return [txn!({ header, succeeded: outcome.succeeded }), ...responses];
    }
    const { op, pairs, count, more } = outcome;
    if (op === 'range') return [range!({ header, more, count }), pairList(2, pairs)];
    return op === 'put'
      ? [put!({ header }), pairList(2, pairs)]
      : [deleteRange!({ header, deleted: count }), pairList(3, pairs)];
  };
  return (outcome, header) => {
    const { pairs, length } = amountOf(outcome, { pairs: 0, length: 0 });
    return { parts: partsOf(outcome, header), heldBytes: pairs * pairBytes + Math.min(length, maxValueBytes) };
  };
}

function amountOf(outcome: EtcdOutcome, sum: { pairs: number; length: number }): typeof sum {
  if (outcome.op === 'txn') for (const inner of outcome.outcomes) amountOf(inner, sum);
  else {
    sum.pairs += outcome.pairs.length;
    for (const { text } of outcome.pairs) sum.length += text.length;
  }
  return sum;
}
