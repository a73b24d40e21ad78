/**
 * What `@raft/etcd-api` and the CLI need of the map. Not for applications.
 * @internal
 * @module
 */

export { byteKey } from '../engine/byte-keys.js';
export type { WireEntry, WireValue } from '../protocol.js';
export { WatchIndex, type WatchScope } from '../watch/watch-index.js';
export { byteLengthOfText, bytesOfText, isJsonText, textOfBytes } from './bytes.js';
export { isMap, readEtcd, writeEtcd } from './calls.js';
export { isReadOnly, maxTxnDepth, maxTxnLength } from './checks.js';
export { scopeOf } from './keys.js';
export type {
  EtcdCompare,
  EtcdCursor,
  EtcdDelete,
  EtcdEvent,
  EtcdFailed,
  EtcdKeys,
  EtcdOperation,
  EtcdOutcome,
  EtcdPair,
  EtcdPut,
  EtcdRange,
  EtcdRead,
  EtcdResult,
  EtcdTxn,
  EtcdWatchSource,
  EtcdWrite,
} from './types.js';
