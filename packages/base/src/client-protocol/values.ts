import { jsonTextOf } from '../commands/codecs.js';
import { RaftError } from '../contracts/errors.js';
import type { Codec } from '../contracts/state-machine.js';

/** A command, query, result or list of events. The strings are base64, and `[]` is `undefined`. */
export type WireValue = readonly [json?: unknown] | { readonly bytes: string } | { readonly encoded: string };

function view({ buffer, byteOffset, byteLength }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, byteLength);
}

/** The JSON text of a `WireValue` for the output of a codec. */
export function encodeBytes(encoded: Uint8Array): string {
  return `{"encoded":"${view(encoded).toString('base64')}"}`;
}

/**
 * The JSON text of a `WireValue`. `codec` is used if it encodes any value; otherwise `value` must be bytes or JSON.
 *
 * @throws {RaftError} `RAFT_INVALID_COMMAND`, which calls the value `name`, if a part of it would be lost
 */
export function encodeValue(name: string, value: unknown, codec: Codec<unknown> | undefined): string {
  if (value === undefined) return '[]';
  if (codec?.encodesAnyValue === true) return encodeBytes(codec.encode(value));
  return value instanceof Uint8Array ? `{"bytes":"${view(value).toString('base64')}"}` : encodeJson(name, { value });
}

/** Like `encodeValue`. A `value` that a member has left as JSON text is not parsed for it. */
export function encodeProperty(
  name: string,
  holder: { readonly value: unknown },
  codec: Codec<unknown> | undefined,
): string {
  // Only such a text is behind a getter.
  const isText = codec?.encodesAnyValue !== true && Object.getOwnPropertyDescriptor(holder, 'value')?.get !== undefined;
  return isText ? encodeJson(name, holder) : encodeValue(name, holder.value, codec);
}

function encodeJson(name: string, holder: { readonly value: unknown }): string {
  try {
    return `[${jsonTextOf(holder)}]`;
  } catch (cause) {
    const { message, details } = RaftError.from(cause);
    const renamed = (text: unknown): string => String(text).replace('command', name);
    const advice = renamed(message).replace('the node another codec', 'the node and the client another codec');
    throw new RaftError('RAFT_INVALID_COMMAND', advice, {
      cause,
      details: details.path === undefined ? {} : { path: renamed(details.path) },
    });
  }
}

/** @throws {RaftError} `RAFT_INVALID_COMMAND` if the value is malformed, or `codec` cannot decode it */
export function decodeValue(value: WireValue | Buffer, codec: Codec<unknown> | undefined): unknown {
  if (Array.isArray(value)) return value[0];
  try {
    // A copy, because a codec may keep or modify its input.
    if (Buffer.isBuffer(value)) return codec!.decode(Buffer.from(value));
    if ('bytes' in value && typeof value.bytes === 'string') return Buffer.from(value.bytes, 'base64');
    if (!('encoded' in value) || typeof value.encoded !== 'string') throw new Error('its format is unknown');
    if (codec === undefined) throw new Error('there is no codec');
    return codec.decode(Buffer.from(value.encoded, 'base64'));
  } catch (cause) {
    const message = `a value cannot be decoded (${RaftError.from(cause).message}); give the client the codec of the nodes`;
    throw new RaftError('RAFT_INVALID_COMMAND', message, { cause });
  }
}
