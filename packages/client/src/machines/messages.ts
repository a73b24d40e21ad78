/** A call of a state machine beside the map travels as one of the map's JSON commands or queries. */

import { type Codec, jsonCodec, RaftError } from '@raft/base';
import { encodeExactly, machineRejections } from '@raft/base/internal';

export interface MachineCall {
  readonly type: 'machine';
  readonly name: string;
  readonly data: Packed;
  /** In a command: its sender lacks the definition, so the member that proposes it must run the schema. */
  readonly needsSchema?: true;
  /** In a query: the member responds with an `EncodingAnswer`, and ignores `data`. */
  readonly asksEncoding?: true;
}

/** How a state machine encodes its calls. `own` is a codec that only its module has. */
export type Encoding = 'definition' | 'json' | 'own';

export interface EncodingAnswer {
  readonly encoding: Encoding;
}

/** The base64 of a codec's bytes; null for `undefined`. */
export type Packed = string | null;

/** With `problem`, the command was applied, but its result cannot be encoded. */
export type MachineResult = { readonly data: Packed } | { readonly problem: string };

/** The reason of a rejection that the client reports as `RAFT_UNSUPPORTED_VERSION`. */
export const { notDeployed } = machineRejections;

export const isMachineCall = (call: unknown): call is MachineCall =>
  (call as Partial<MachineCall> | null)?.type === 'machine';

export interface MachineCodecs {
  readonly commands: Codec<unknown>;
  /** The codec of queries, results and events. */
  readonly values: Codec<unknown>;
}

export function codecsOf(commands: Codec<unknown> = jsonCodec()): MachineCodecs {
  const remote = commands.remote ?? commands;
  return { commands, values: remote.encodesAnyValue === true ? remote : jsonCodec() };
}

function base64Of(bytes: Uint8Array): string {
  return (Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes)).toString('base64');
}

export function pack(value: unknown, codec: Codec<unknown>): Packed {
  return value === undefined ? null : base64Of(encodeExactly(value, codec));
}

/** A result is replicated state, so every release packs it to the same bytes, also one with a `Date` or `Buffer`. */
export function packResult(result: unknown, codec: Codec<unknown>): Packed {
  return result === undefined ? null : base64Of(codec.encode(result));
}

export function unpack(data: Packed, codec: Codec<unknown>): unknown {
  return data === null ? undefined : codec.decode(Buffer.from(data, 'base64'));
}

/**
 * Unpacks what a caller has sent, which may be any JSON. `Buffer.from` also takes lists of bytes, and would fill whatever
 * `length` an object claims. A command in the log is not checked again, because its result must never change.
 */
export function unpackRequest(data: Packed, codec: Codec<unknown>): unknown {
  if (hasForgedLength(data)) {
    throw new RaftError('RAFT_INVALID_COMMAND', 'the data of a call to a state machine must be base64 text, or null');
  }
  if (data === null || codec.requests?.inPlaceOf !== codec.decode) return unpack(data, codec);
  return codec.requests.decode(Buffer.from(data, 'base64'));
}

function hasForgedLength(data: unknown): boolean {
  if (typeof data !== 'object' || data === null || Array.isArray(data) || ArrayBuffer.isView(data)) return false;
  return 'length' in data && typeof data.length === 'number' && data.length > Object.keys(data).length;
}
