import type { Codec } from '../contracts/state-machine.js';

/** A codec of results. `isJson` promises that it writes plain `JSON.stringify`, and reads that with `JSON.parse`. */
export interface ResultCodec<R> extends Codec<R> {
  readonly isJson?: boolean;
}

/** JSON in ASCII is its own Latin-1 form, which saves the way through a buffer. */
function isAscii(text: string): boolean {
  return Buffer.byteLength(text) === text.length;
}

/** The bytes of a result, as Latin-1 text. */
export function resultToText<R>(result: R, codec: ResultCodec<R>): string {
  if (codec.isJson !== true) return Buffer.from(codec.encode(result)).toString('latin1');
  const json = JSON.stringify(result);
  return isAscii(json) ? json : Buffer.from(json).toString('latin1');
}

export function resultFromText<R>(text: string, codec: ResultCodec<R>): R {
  // A first byte of 0 marks the bytes of a command codec.
  const isPlain = codec.isJson === true && text.charCodeAt(0) !== 0 && isAscii(text);
  return isPlain ? (JSON.parse(text) as R) : codec.decode(Buffer.from(text, 'latin1'));
}
