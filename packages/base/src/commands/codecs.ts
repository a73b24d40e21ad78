import { isUint8Array } from 'node:util/types';
import { RaftError } from '../contracts/errors.js';
import type { ResultCodec } from '../contracts/result-codec.js';
import type { Codec } from '../contracts/state-machine.js';
import { exact, findJsonLoss, type JsonLoss, type LossSearch, lenient } from '../json/changed-by-json.js';
import { type Holder, stringify, withoutParsing } from '../json/json-text.js';
import { shared } from '../versions/shared.js';
import { decodeWithAttachments, hasAttachments } from './attachments.js';
import { resultLossOf } from './result-loss.js';

/**
 * This accepts a `Date` or `Buffer`: a user's codec that wraps it may convert them back, and the results that it encodes are
 * replicated state. `encodeExactly` and the log's form reject them.
 */
function encodeJson(value: unknown): Uint8Array {
  return Buffer.from(textOf({ value }, lenient));
}

/**
 * The JSON text of `holder.value`. Throws `RAFT_INVALID_COMMAND` for a value that JSON would lose, or turn into another
 * type. Lazy properties made by `defineJsonText` are written without being parsed.
 */
export function jsonTextOf(holder: Holder): string {
  return textOf(holder, exact);
}

/** Like `codec.encode`, but the JSON codec also rejects a `Date` or `Buffer`. */
export function encodeExactly<T>(value: T, codec: Codec<T>): Uint8Array {
  return sharesMemory(codec) ? codec.encode(value) : Buffer.from(jsonTextOf({ value }));
}

const exactLossOf = ({ value }: Holder): JsonLoss | null => findJsonLoss(value, exact);
const lenientLossOf = ({ value }: Holder): JsonLoss | null => findJsonLoss(value, lenient);

function textOf(holder: Holder, search: LossSearch): string {
  let text: string | undefined;
  try {
    text = stringify(holder);
  } catch (cause) {
    throw unserializable(holder.value, search, cause);
  }
  const loss = withoutParsing(search.isExact ? exactLossOf : lenientLossOf, holder);
  if (loss !== null) throw lossy(loss);
  if (text === undefined) throw new RaftError('RAFT_INVALID_COMMAND', 'the command is not a JSON value');
  return text;
}

function unserializable(value: unknown, search: LossSearch, cause: unknown): RaftError {
  try {
    const loss = findJsonLoss(value, { ...search, ancestors: new Set() });
    if (loss !== null) return lossy(loss, { cause });
  } catch {
    // The search failed too, because a getter threw or the nesting is too deep. Fall back to the general error below.
  }
  return new RaftError('RAFT_INVALID_COMMAND', 'the command cannot be serialized as JSON', { cause });
}

function lossy(loss: JsonLoss, options?: ErrorOptions): RaftError {
  const path = `command${loss.path}`;
  const how = loss.conversion === undefined ? '' : ` with ${loss.conversion}`;
  const message = `${path} is ${loss.what}, which JSON cannot represent: convert it${how}, or give the node another codec`;
  return new RaftError('RAFT_INVALID_COMMAND', message, { ...options, details: { path } });
}

function decodeJson<T>(bytes: Uint8Array): T {
  const buffer = Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return (hasAttachments(buffer) ? decodeWithAttachments(buffer) : JSON.parse(buffer.toString())) as T;
}

/**
 * Commands as UTF-8 JSON: the default. A command with a value that JSON would change, such as a `Map`, `NaN`, a `Date` or a
 * `Buffer`, is rejected with `RAFT_INVALID_COMMAND` and the value's path before it is proposed. Another object with `toJSON` arrives in
 * that form, a class instance as a plain object, and properties that are `undefined` or functions are left out.
 */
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

/**
 * Whether a decoded command may share memory with its encoded bytes. This is assumed of every codec except the built-in
 * JSON codec.
 */
export function sharesMemory<T>(codec: Codec<T>): boolean {
  if (codec.encode === encodeJson && codec.decode === decodeJson) return false;
  return !isOfJsonCodec(codec.encode) || !isOfJsonCodec(codec.decode);
}

const jsonFunctions = shared('jsonFunctions', new WeakSet<object>()).add(encodeJson).add(decodeJson);

/** Whether this is the `encode` or `decode` of `jsonCodec`, from any copy of this package. */
export const isOfJsonCodec = (method: unknown): boolean => jsonFunctions.has(method as object);

export function isBytes(value: unknown): value is Uint8Array {
  return value instanceof Uint8Array || isUint8Array(value);
}

/** Precedes a cached result that the command codec has encoded. No JSON text starts with this byte. */
const byCommandCodec = Uint8Array.of(0);

/**
 * The codec for the cached results of session commands. Those results are replicated state, so every release must
 * encode a result to the same bytes. So a value that JSON would change is encoded all the same, and `lossOf` only tells
 * its caller.
 */
export function resultCodecOf<R>(
  codec: Codec<unknown>,
  given: Codec<R> | undefined,
  isApplications = true,
): ResultCodec<R> {
  if (given !== undefined) {
    if (!isOfJsonCodec(given?.encode)) return given;
    return { ...given, encode: encodeUnchecked, lossOf: sharesMemory(given) ? undefined : resultLossOf };
  }
  return {
    // The map's own results are always JSON.
    lossOf: isApplications && codec.encodesAnyValue !== true ? resultLossOf : undefined,
    isJson: codec.encodesAnyValue !== true,
    encode: (result) =>
      codec.encodesAnyValue === true ? Buffer.concat([byCommandCodec, codec.encode(result)]) : encodeUnchecked(result),
    // The first byte selects the decoder, because a result may have been cached before the codec set `encodesAnyValue`.
    decode: (bytes) => (bytes[0] === byCommandCodec[0] ? (codec.decode(bytes.subarray(1)) as R) : decodeJson(bytes)),
  };
}

/** Throws for a value that has no JSON text. */
function encodeUnchecked(value: unknown): Uint8Array {
  return Buffer.from(JSON.stringify(value));
}
