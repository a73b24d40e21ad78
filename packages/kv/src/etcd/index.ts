/**
 * What `@raft/etcd-api` needs of the map. Not for applications.
 * @internal
 * @module
 */

export { WatchIndex, type WatchScope } from '../watch/watch-index.js';
export { byteLengthOfText, bytesOfText, textOfBytes } from './bytes.js';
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
