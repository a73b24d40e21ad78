export { hostAndPort } from './address.js';
export {
  type Carrier,
  type Connection,
  type ConnectionEvents,
  type DialEvents,
  type Frame,
  FrameKind,
  frameOf,
} from './carrier.js';
export { Entrance, remoteOf } from './entrance.js';
export { FramePump, type FrameSource } from './frame-pump.js';
export { type AdjustableTransport, MessageTransport } from './message-transport.js';
export { OpenSockets } from './open-sockets.js';
export {
  type CompressionOptions,
  resolveOptions,
  type TransportOptions,
  type TransportSettings,
} from './options.js';
export { clientOptions, guardPeer, secureContextOptions, verifiesDiallers, vouchesFor, wrongName } from './tls.js';
