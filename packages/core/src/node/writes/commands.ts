import { EntryType, type Proposal } from '../../contracts/entry-block.js';
import { RaftError } from '../../contracts/errors.js';
import type { Codec } from '../../contracts/state-machine.js';
import { commandBytesOf } from '../../log/session-entry.js';
import { isBytes } from '../config/codecs.js';
import { tooLarge } from '../loop/error-factories.js';

export interface CommandOptions<C> {
  readonly codec: Codec<C>;
  readonly maxCommandBytes: number;
}

/** Encodes a command, and rejects one that is too large. The bytes may still be the caller's: see `sharesMemory`. */
export function encodeCommand<C>(command: C, { codec, maxCommandBytes }: CommandOptions<C>): Uint8Array {
  const data = codec.encode(command);
  if (!isBytes(data)) {
    throw new RaftError('RAFT_INVALID_COMMAND', "the codec's encode() must return a Uint8Array or a Buffer");
  }
  if (data.length > maxCommandBytes) throw tooLarge(data.length, maxCommandBytes);
  return data;
}

/** The size of a proposed command, without its session header. */
export function commandBytes({ data, type }: Proposal): number {
  return type === EntryType.session ? commandBytesOf(data) : data.length;
}
