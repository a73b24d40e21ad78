import type { MethodDefinition } from '@grpc/grpc-js';

/** Passes bytes through: `@raft/wire` does the encoding and decoding. */
const raw = (bytes: Buffer): Buffer => bytes;

function method(name: string, isStream: boolean): MethodDefinition<Buffer, Buffer> {
  return {
    path: `/raft.v1.RaftTransport/${name}`,
    requestStream: isStream,
    responseStream: isStream,
    requestSerialize: raw,
    requestDeserialize: raw,
    responseSerialize: raw,
    responseDeserialize: raw,
  };
}

/** The service of raft.proto. */
export const raftTransport = {
  connect: method('Connect', true),
  requestVote: method('RequestVote', false),
  appendEntries: method('AppendEntries', false),
  installSnapshot: method('InstallSnapshot', false),
} as const;
