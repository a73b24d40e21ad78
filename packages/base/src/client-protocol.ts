/**
 * The messages that a client and its servers share.
 * @module
 */

export {
  type AdminOperation,
  accessTo,
  adminOperations,
  callMethod,
  knownOptions,
  type MethodName,
  type OperationName,
  type OperationRoute,
} from './client-protocol/admin-operations.js';
export { decodeBinaryFrame, encodeBinaryFrame, isBinaryFrame } from './client-protocol/binary-frame.js';
export {
  type ClientMessage,
  clientProtocol,
  clientWindows,
  type NodeMessage,
  type NodeStatus,
  releaseHeader,
  type WatchFields,
} from './client-protocol/messages.js';
export { decodeValue, encodeBytes, encodeProperty, encodeValue, type WireValue } from './client-protocol/values.js';
