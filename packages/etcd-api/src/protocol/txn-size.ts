import { maxTxnDepth, maxTxnLength } from '@raft/kv/etcd';
import protobuf from 'protobufjs';
import { etcdError } from './errors.js';

/** The comparisons and both branches of the longest transaction that the settings can allow. */
const maxItems = 3 * maxTxnLength;
const delimited = 2;

/**
 * Counts the comparisons and operations of an encoded `TxnRequest`. An empty one has two bytes, and a hundred once it is decoded, so
 * too many are refused before that.
 */
export function countTxnItems(request: Buffer): number {
  const reader = protobuf.Reader.create(request);
  let items = 0;
  const walk = (end: number, isTxn: boolean, depth: number): void => {
    while (reader.pos < end && items <= maxItems) {
      const tag = reader.uint32();
      const field = tag >>> 3;
      if (isTxn) items += depth > maxTxnDepth ? maxItems + 1 : 1;
      // The branches of a transaction, and the transaction of an operation.
      const leadsOn = (tag & 7) === delimited && (isTxn ? field === 2 || field === 3 : field === 4);
      if (leadsOn) walk(reader.uint32() + reader.pos, !isTxn, depth + Number(!isTxn));
      else reader.skipType(tag & 7);
    }
  };
  try {
    walk(request.length, true, 1);
  } catch {
    // The decoder says what is wrong with it.
  }
  if (items > maxItems) throw etcdError('tooManyOperations');
  return items;
}
