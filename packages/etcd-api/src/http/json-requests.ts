import type { Type } from 'protobufjs';
import protojson from 'protobufjs/ext/protojson.js';
import { GrpcError, messageTooLarge, Status } from '../grpc/status.js';
import { etcdError } from '../protocol/errors.js';
import { encodeExactly, isInt64 } from '../protocol/exact-integers.js';

const [quote, backslash, comma, openBrace, closeBrace, openBracket, closeBracket, space] = Buffer.from('"\\,{}[] ');
/** Parsed, each object, array and field takes up to a hundred bytes. The longest transaction has fewer than this. */
const maxItems = 200_000;

export const malformed = (why: string): GrpcError => new GrpcError(Status.invalidArgument, why);

/** Splits a request's body into the JSON objects that follow each other in it. */
export class JsonSplitter {
  /** Of the object that is not complete yet. */
  bufferedBytes = 0;
  readonly #chunks: Buffer[] = [];
  #depth = 0;
  #items = 0;
  #isInString = false;
  #isEscaped = false;
  readonly #maxBytes: number;
  readonly #maxMessageBytes: number;

  constructor(maxMessageBytes: number) {
    this.#maxMessageBytes = maxMessageBytes;
    // Bytes are written in base64.
    this.#maxBytes = Math.ceil((maxMessageBytes * 4) / 3);
  }

  /** Returns the objects that this chunk completes, at most `limit`. */
  push(chunk: Buffer, limit: number): Buffer[] {
    const objects: Buffer[] = [];
    let start = 0;
    for (let at = 0; at < chunk.length && objects.length < limit; at++) {
      const byte = chunk[at]!;
      if (this.#isInString) {
        this.#isInString = this.#isEscaped || byte !== quote;
        this.#isEscaped = !this.#isEscaped && byte === backslash;
      } else if (this.#depth === 0 && byte !== openBrace) {
        if (byte > space!) throw malformed('the request must be a JSON object');
        start = at + 1;
      } else if (byte === quote) this.#isInString = true;
      else if (byte === comma) this.#items++;
      else if (byte === openBrace || byte === openBracket) {
        this.#depth++;
        this.#items++;
      } else if ((byte === closeBrace || byte === closeBracket) && --this.#depth === 0) {
        this.#keep(chunk.subarray(start, at + 1));
        objects.push(Buffer.concat(this.#chunks.splice(0)));
        [start, this.bufferedBytes, this.#items] = [at + 1, 0, 0];
      }
    }
    if (this.#depth > 0) this.#keep(chunk.subarray(start));
    return objects;
  }

  #keep(bytes: Buffer): void {
    this.#chunks.push(bytes);
    this.bufferedBytes += bytes.length;
    if (this.bufferedBytes > this.#maxBytes) {
      throw messageTooLarge(this.bufferedBytes, this.#maxBytes, this.#maxMessageBytes);
    }
    if (this.#items > maxItems) throw etcdError('tooManyOperations');
  }
}

/** A string, or a number. */
const token = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** An integer that a double may not hold exactly. */
const longInteger = /^-?\d{16,}$/;

/** Ignoring unknown fields also ignores unknown enum names, which would turn a misspelled `NOT_EQUAL` into `EQUAL`. */
function checkEnumNames(type: Type, message: Readonly<Record<string, unknown>>): void {
  for (const { name, jsonName, resolvedType } of type.fieldsArray) {
    if (resolvedType === null) continue;
    for (const value of [message[name] ?? message[jsonName] ?? []].flat()) {
      // The parser has checked that a message is an object.
      if ('fieldsArray' in resolvedType) checkEnumNames(resolvedType, value as typeof message);
      else if (typeof value === 'string' && !Object.hasOwn(resolvedType.values, value)) {
        throw new Error(`${name} must be one of ${Object.keys(resolvedType.values).join(', ')}`);
      }
    }
  }
}

/** Puts the request's long integers back into the parsed message, where they are rounded if `util.Long` is unset. */
function restoreDigits(type: Type, request: Readonly<Record<string, unknown>>, message: Record<string, unknown>): void {
  for (const field of type.fieldsArray) {
    const { name, jsonName, resolvedType } = field;
    const given = request[name] ?? request[jsonName];
    if (isInt64(field) && typeof given === 'string' && longInteger.test(given)) message[name] = given;
    if (resolvedType === null || !('fieldsArray' in resolvedType)) continue;
    const parsed = [message[name]].flat() as (typeof message)[];
    for (const [i, item] of [given ?? []].flat().entries())
      restoreDigits(resolvedType, item as typeof request, parsed[i]!);
  }
}

/** Translates a request by protobuf's JSON mapping. Like etcd, it ignores unknown fields. */
export function protobufOf(type: Type, json: Buffer): Buffer {
  try {
    // Clients send lease ids as numbers, which would lose digits as doubles.
    const exact = json.toString().replace(token, (found) => (longInteger.test(found) ? `"${found}"` : found));
    const request = JSON.parse(exact);
    const message: object = protojson.fromJson(type, request, { ignoreUnknownFields: true });
    checkEnumNames(type, request);
    restoreDigits(type, request, message as Record<string, unknown>);
    const bytes = encodeExactly(type, message);
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  } catch (error) {
    throw malformed(`the request is not valid: ${(error as Error).message}`);
  }
}
