import { parse, stringify } from 'devalue';
import { copyLeaf } from './values/kinds.js';

const base64 = (bytes: Uint8Array): [string] => [Buffer.from(bytes).toString('base64')];

/** devalue would store the whole pool behind a `Buffer`, and return it as a plain `Uint8Array`. */
const reducers = {
  Buffer: (value: unknown) => Buffer.isBuffer(value) && base64(value),
  Bytes: (value: unknown) => value instanceof Uint8Array && base64(value),
};

const revivers = {
  Buffer: ([text]: [string]) => copyLeaf(Buffer.from(text, 'base64')),
  Bytes: ([text]: [string]) => new Uint8Array(Buffer.from(text, 'base64')),
};

/** Commands, cached results and snapshots are devalue's JSON text, in UTF-8. */
export function encode(value: unknown): Uint8Array {
  return Buffer.from(stringify(value, reducers));
}

export function decode<T>(bytes: Uint8Array): T {
  return parse(new TextDecoder().decode(bytes), revivers);
}
