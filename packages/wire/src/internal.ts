/**
 * What other `@raft/*` packages and the tooling need beyond this package's public API.
 * @internal
 * @module
 */

export { compressMessage, decompressMessage, deflateFeature } from './compression.js';
export { decodeHandshakeReply, encodeHandshake, encodeHandshakeReply } from './handshake/codec.js';
export type { HandshakeReply } from './handshake/handshake.js';
export { supportedVersions } from './handshake/handshake.js';
export { checkReply } from './handshake/rules.js';
export { frameOf } from './transport/carrier.js';
