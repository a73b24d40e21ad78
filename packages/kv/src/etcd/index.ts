/**
 * What `@raft/etcd-api` needs of the map. Not for applications.
 * @module
 */

export { isMap, readEtcd, writeEtcd } from '../client/etcd.js';
export { changeEtcdAccess } from '../client/users.js';
export type { WireEntry, WireValue } from '../protocol.js';
export { byteKey } from '../store/byte-keys.js';
export { WatchIndex, type WatchScope } from '../watch/watch-index.js';
export { byteLengthOfText, bytesOfText, isJsonText, textOfBytes } from './bytes.js';
export { isReadOnly, maxTxnDepth, maxTxnLength } from './checks.js';
export { byteRange as permissionRange, etcdKeysOf, scopeOf } from './keys.js';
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
