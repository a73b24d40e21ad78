import type { ApplyResult } from '@raft/base';
import { defineJsonText, type ResultCodec, stringify } from '@raft/base/internal';
import type { Outcome } from './session.js';

/** ASCII text equals its Latin-1 form, so it needs no conversion through a buffer. */
function isAscii(text: string): boolean {
  return Buffer.byteLength(text) === text.length;
}

/** The bytes of a result, as Latin-1 text. */
export function resultToText<R>(result: R, codec: ResultCodec<R>): string {
  if (codec.isJson !== true) return Buffer.from(codec.encode(result)).toString('latin1');
  const json = stringify({ value: result })!;
  return isAscii(json) ? json : Buffer.from(json).toString('latin1');
}

export function resultFromText<R>(text: string, codec: ResultCodec<R>): R {
  // A leading zero byte means that the result was encoded with the node's command codec, and is not JSON.
  const isPlain = codec.isJson === true && text.charCodeAt(0) !== 0 && isAscii(text);
  return isPlain ? (JSON.parse(text) as R) : codec.decode(Buffer.from(text, 'latin1'));
}

/** A result below this length is parsed at once, which is cheaper than parsing it lazily. */
const leastUnparsedLength = 16 * 1024;

/**
 * Builds the result of `apply` from its cached text. A large JSON value is parsed only when it is read, so a server can
 * send it on without parsing it.
 */
export function applyResultOf<R>(text: string, index: number, term: number, codec: ResultCodec<R>): ApplyResult<R> {
  if (text.length < leastUnparsedLength || codec.isJson !== true || text.charCodeAt(0) === 0) {
    return { value: resultFromText(text, codec), index, term };
  }
  const result = { value: undefined as R, index, term };
  defineJsonText(result, 'value', isAscii(text) ? text : Buffer.from(text, 'latin1').toString());
  return result;
}

/**
 * The result of a command, built from a session's cached response. For a JSON result, a server can send the text in
 * `json` without parsing it.
 */
export class CachedResult<R> implements ApplyResult<R> {
  readonly index: number;
  readonly term: number;
  readonly json: string | undefined;
  readonly #decoded: R | undefined;

  constructor({ index, term, data }: Outcome, codec: ResultCodec<R>) {
    this.index = index;
    this.term = term;
    if (codec.isJson !== true || data.charCodeAt(0) === 0) this.#decoded = resultFromText(data, codec);
    else this.json = isAscii(data) ? data : Buffer.from(data, 'latin1').toString();
  }

  get value(): R {
    return this.json === undefined ? (this.#decoded as R) : JSON.parse(this.json);
  }
}
