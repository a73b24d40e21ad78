import { isUint8Array } from 'node:util/types';
import { RaftError } from '../../contracts/errors.js';
import type { Codec } from '../../contracts/state-machine.js';

function encodeJson(value: unknown): Uint8Array {
  let text: string | undefined;
  try {
    text = JSON.stringify(value);
  } catch (cause) {
    throw new RaftError('RAFT_INVALID_COMMAND', 'the command cannot be serialized as JSON', { cause });
  }
  if (text === undefined) throw new RaftError('RAFT_INVALID_COMMAND', 'the command is not a JSON value');
  return Buffer.from(text);
}

function decodeJson<T>(bytes: Uint8Array): T {
  return JSON.parse(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('utf8')) as T;
}

/** Commands as UTF-8 JSON: the default. A command that cannot be serialized is rejected before it is proposed. */
export function jsonCodec<T>(): Codec<T> {
  return { encode: encodeJson, decode: decodeJson };
}

/** Commands that are bytes already. */
export const rawCodec: Codec<Uint8Array> = Object.freeze({
  encode: (value: Uint8Array) => {
    if (!isBytes(value)) {
      throw new RaftError('RAFT_INVALID_COMMAND', 'the command must be a Uint8Array with the raw codec');
    }
    return value;
  },
  decode: (bytes: Uint8Array) => bytes,
});

/** False for the JSON codec, whose bytes and values share no memory. Another codec may return views of either. */
export function sharesMemory<T>(codec: Codec<T>): boolean {
  return codec.encode !== encodeJson || codec.decode !== decodeJson;
}

export function isBytes(value: unknown): value is Uint8Array {
  return value instanceof Uint8Array || isUint8Array(value);
}
