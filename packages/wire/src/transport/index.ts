export { decodeHandshake } from '../handshake/codec.js';
export type { Handshake } from '../handshake/handshake.js';
export { checkHandshake, refusalError } from '../handshake/rules.js';
export {
  type Carrier,
  type Connection,
  type ConnectionEvents,
  type DialEvents,
  type Frame,
  FrameKind,
} from './carrier.js';
export { Entrance, remoteOf } from './entrance.js';
export type { FrameSource } from './frame-pump.js';
export { FramePump } from './frame-pump.js';
export { type AdjustableTransport, MessageTransport } from './message-transport.js';
export { OpenSockets } from './open-sockets.js';
export {
  type CompressionOptions,
  resolveOptions,
  type TransportOptions,
  type TransportSettings,
} from './options.js';
export { clientOptions, guardPeer, verifiesDiallers, vouchesFor } from './tls.js';
