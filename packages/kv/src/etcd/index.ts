/**
 * What `@raft/etcd-api` and the CLI need of the map. Not for applications.
 * @internal
 * @module
 */

export { accessViewOf, changeAccess, readAccess } from '../access/calls.js';
export { bytePrefixRange } from '../access/ranges.js';
export { newUserToken } from '../access/tokens.js';
export type {
  AccessChange,
  AccessFailure,
  AccessResult,
  AccessUser,
  AccessView,
  KvPrincipal,
  Permission,
} from '../access/types.js';
export { byteRangeText } from '../access/words.js';
export { byteKey } from '../engine/byte-keys.js';
export type { WireEntry, WireValue } from '../protocol.js';
export { WatchIndex, type WatchScope } from '../watch/watch-index.js';
export { byteLengthOfText, bytesOfText, isJsonText, textOfBytes } from './bytes.js';
export { isMap, readEtcd, writeEtcd } from './calls.js';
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
