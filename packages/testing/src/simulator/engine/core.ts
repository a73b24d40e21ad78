import type * as Core from '@raft/core';

/**
 * The part of the engine that the simulator uses. It is injected, so that a mutant can replace it; only types are
 * imported.
 */
export type EngineModule = Pick<typeof Core, 'RaftNode' | 'RaftError' | 'CommandRejected'>;

/** The wire codec, for the share of seeds in which messages travel as bytes. */
export interface WireCodec {
  encodeMessage(message: Core.Message): Uint8Array;
  decodeMessage(bytes: Uint8Array): Core.Message | undefined;
}
