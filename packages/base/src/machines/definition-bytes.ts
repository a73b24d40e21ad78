/**
 * The values of a definition are devalue's JSON text, with these two custom types for bytes. Members and clients share
 * them, and logs store them, so they never change.
 */

type ByteType = 'Buffer' | 'Bytes';

const base64 = (bytes: Uint8Array): [string] => [Buffer.from(bytes).toString('base64')];

/** devalue would store the whole pool behind a `Buffer`, and return it as a plain `Uint8Array`. */
export const byteReducers: Record<ByteType, (value: unknown) => false | [string]> = {
  Buffer: (value) => Buffer.isBuffer(value) && base64(value),
  Bytes: (value) => value instanceof Uint8Array && base64(value),
};

/** Bytes get their own memory: a `Buffer` from Node's pool would expose its neighbours through `buffer`. */
export function byteRevivers(
  read: (fields: unknown) => Buffer = storedBytes,
): Record<ByteType, (fields: unknown) => Uint8Array> {
  return {
    Buffer: (fields) => Buffer.from(new Uint8Array(read(fields)).buffer),
    Bytes: (fields) => new Uint8Array(read(fields)),
  };
}

function storedBytes(fields: unknown): Buffer {
  const [text] = fields as [string];
  return Buffer.from(text, 'base64');
}
