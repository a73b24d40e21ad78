/**
 * The messages that `@raft/client` and `@raft/client-server` share.
 * @internal
 * @module
 */

export { decodeBinaryFrame, encodeBinaryFrame, isBinaryFrame } from './binary-frame.js';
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
export { type ServiceCallName, serviceCalls } from './service-calls.js';
export { decodeValue, encodeBytes, encodeProperty, encodeValue, type WireValue } from './values.js';
