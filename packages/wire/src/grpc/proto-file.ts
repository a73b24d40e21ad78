/** The location of raft.proto, for gRPC reflection and for clients in other languages. */
// The build puts this into dist/grpc/index.js, so it must lie as deep as that file.
// A CommonJS bundle has no `import.meta.url`, and must load all the same.
export const protoFile: URL = new URL('../../raft.proto', import.meta.url ?? 'file:///');
