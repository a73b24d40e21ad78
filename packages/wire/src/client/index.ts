/**
 * The messages that `@raft/client` and `@raft/admin-http` share.
 * @internal
 * @module
 */

export {
  type ApplyFields,
  type ClientMessage,
  clientProtocol,
  clientWindows,
  type NodeMessage,
  type NodeStatus,
  type ReadFields,
  type WatchFields,
} from './messages.js';
export { decodeValue, encodeBytes, encodeValue, type WireValue } from './values.js';
