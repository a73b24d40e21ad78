/** Replaces the `:authority` of a request in its compressed header block (HPACK, RFC 7541). The server never reads that header. */

const authority = { staticIndex: 1, name: ':authority' };
/** How many of HPACK's Huffman codes have 1, 2, 3, … bits. The code is canonical, so that is enough to count a string's characters. */
const codesByLength = [
  0, 0, 0, 0, 10, 26, 32, 6, 0, 5, 3, 2, 6, 2, 3, 0, 0, 0, 3, 8, 13, 26, 29, 12, 4, 15, 19, 29, 0, 4,
];

/**
 * A copy of `bytes`, whose header block begins at `start`, with a valid host name as the authority. It has the length of the client's,
 * because both sides count that against the size of their dynamic table. Undefined if the block spells out no authority, or is
 * malformed.
 */
export function withPlainAuthority(bytes: Buffer, start: number): Buffer | undefined {
  let at = start;
  const integer = (prefixBits: number): number => {
    const max = 2 ** prefixBits - 1;
    let value = bytes[at++]! & max;
    for (let scale = 1, more = value === max; more && at < bytes.length; scale *= 128) {
      value += (bytes[at]! & 127) * scale;
      more = bytes[at++]! >= 128;
    }
    return value;
  };
  /** Moves past a string, and returns where its bytes begin. */
  const skipString = (): number => {
    const length = integer(7);
    at += length;
    return at - length;
  };
  while (at < bytes.length) {
    const first = bytes[at]!;
    // A field from the table, or a new size of the table.
    if (first >= 0x80 || first >> 5 === 1) {
      integer(first >= 0x80 ? 7 : 5);
      continue;
    }
    const index = integer(first >= 0x40 ? 6 : 4);
    const name = index === 0 ? bytes.toString('latin1', skipString(), at) : '';
    const valueAt = at;
    const isHuffman = bytes[at]! >= 0x80;
    const textAt = skipString();
    if ((index !== authority.staticIndex && name !== authority.name) || !(at <= bytes.length)) continue;
    const length = isHuffman ? decodedLength(bytes.subarray(textAt, at)) : at - textAt;
    return Buffer.concat([
      bytes.subarray(0, valueAt),
      lengthPrefix(length),
      Buffer.alloc(length, 'x'),
      bytes.subarray(at),
    ]);
  }
  return undefined;
}

function decodedLength(huffman: Buffer): number {
  // `rank` is the position of the bits so far among the bit strings of their length that begin with no shorter code.
  let characters = 0;
  let bits = 0;
  let rank = 0;
  for (const byte of huffman) {
    for (let shift = 7; shift >= 0; shift--) {
      rank = 2 * rank + ((byte >> shift) & 1) - codesByLength[bits++]!;
      if (rank < 0) [characters, bits, rank] = [characters + 1, 0, 0];
    }
  }
  return characters;
}

function lengthPrefix(length: number): Buffer {
  if (length < 127) return Buffer.of(length);
  const bytes = [127];
  let rest = length - 127;
  for (; rest >= 128; rest >>= 7) bytes.push(128 + (rest & 127));
  return Buffer.of(...bytes, rest);
}
