/** Castagnoli's polynomial, reflected. */
const polynomial = 0x82f63b78;

/** Eight tables of 256: table `n` is the remainder of a byte that `n` zero bytes follow ("slicing by 8"). */
const table = Int32Array.from({ length: 8 * 256 }, (_, index) => {
  let remainder = index & 0xff;
  for (let bit = -8; bit < 8 * (index >> 8); bit++) remainder = (remainder >>> 1) ^ (remainder & 1 ? polynomial : 0);
  return remainder;
});

/** CRC-32C (RFC 3720), which zlib does not provide. */
export function crc32c(bytes: Uint8Array): number {
  let remainder = -1;
  let i = 0;
  for (; i + 8 <= bytes.length; i += 8) {
    remainder =
      table[0x700 + ((remainder ^ bytes[i]!) & 0xff)]! ^
      table[0x600 + (((remainder >>> 8) ^ bytes[i + 1]!) & 0xff)]! ^
      table[0x500 + (((remainder >>> 16) ^ bytes[i + 2]!) & 0xff)]! ^
      table[0x400 + ((remainder >>> 24) ^ bytes[i + 3]!)]! ^
      table[0x300 + bytes[i + 4]!]! ^
      table[0x200 + bytes[i + 5]!]! ^
      table[0x100 + bytes[i + 6]!]! ^
      table[bytes[i + 7]!]!;
  }
  for (; i < bytes.length; i++) remainder = table[(remainder ^ bytes[i]!) & 0xff]! ^ (remainder >>> 8);
  return ~remainder >>> 0;
}

/** The masked CRC that LevelDB stores. Masking keeps a CRC effective over data that contains CRCs. */
export function maskedCrc32c(bytes: Uint8Array): number {
  const crc = crc32c(bytes);
  return (((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0;
}
