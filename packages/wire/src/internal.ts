/**
 * What other `@raft/*` packages and the tooling need beyond this package's public API.
 * @internal
 * @module
 */

export { compressMessage, decompressMessage, deflateFeature } from './compression.js';
export { decodeHandshake, decodeHandshakeReply, encodeHandshake, encodeHandshakeReply } from './handshake/codec.js';
export type { Handshake, HandshakeReply } from './handshake/handshake.js';
export { supportedVersions } from './handshake/handshake.js';
export { checkHandshake, checkReply, refusalError } from './handshake/rules.js';
export { protoFile } from './proto-file.js';
export { hostAndPort } from './transport/address.js';
export { frameOf } from './transport/carrier.js';
export { remoteOf } from './transport/entrance.js';
export type { FrameSource } from './transport/frame-pump.js';
export { FramePump } from './transport/frame-pump.js';
export { OpenSockets } from './transport/open-sockets.js';
export { verifiesDiallers } from './transport/tls.js';
