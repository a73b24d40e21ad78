export {
  type Carrier,
  type Connection,
  type ConnectionEvents,
  type DialEvents,
  type Frame,
  FrameKind,
} from './carrier.js';
export { Entrance } from './entrance.js';
export { type AdjustableTransport, MessageTransport } from './message-transport.js';
export {
  type CompressionOptions,
  resolveOptions,
  type TransportOptions,
  type TransportSettings,
} from './options.js';
export { clientOptions, guardPeer, vouchesFor } from './tls.js';
