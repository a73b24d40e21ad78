/**
 * What `@raft/etcd-api` needs of the map. Not for applications. Users and roles are exported for earlier releases:
 * import them from `@raft/kv/access`.
 * @internal
 * @module
 */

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
export { isMap, readEtcd, writeEtcd } from '../client/etcd.js';
export { accessViewOf, changeAccess, readAccess } from '../client/users.js';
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
