/**
 * For a server or client of gRPC: the framing of messages on an HTTP/2 stream, and the members' schema.
 * @module
 */

export { GrpcReader, grpcContentType, grpcPrefixBytes, writeGrpcPrefix } from './framing.js';
export { protoFile } from './proto-file.js';
