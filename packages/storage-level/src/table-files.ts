import { uncompress } from 'snappyjs';
import { maskedCrc32c } from './crc32c.js';
import { Cursor } from './cursor.js';

/*
 * A table of LevelDB (github.com/google/leveldb, doc/table_format.md): blocks, each followed by its compression (1 byte) and
 * CRC (4); then a footer with the positions of the metaindex and the index, which have those of the other blocks.
 */
const footerBytes = 48;
const magic = 0xdb4775248b80fb57n;
const snappy = 1;

/** Verifies the block whose offset and size are at `cursor`, and returns it with its compression byte. */
function blockAt(table: Buffer, cursor: Cursor): Buffer {
  const offset = cursor.varint();
  const end = offset + cursor.varint() + 1;
  const block = table.subarray(offset, end);
  if (maskedCrc32c(block) !== table.readUInt32LE(end)) throw new RangeError('checksum mismatch');
  return block;
}

function verifyBlocksOf(table: Buffer, stored: Buffer): void {
  const index = stored.at(-1) === snappy ? uncompress(stored.subarray(0, -1)) : stored.subarray(0, -1);
  const restarts = index.readUInt32LE(index.length - 4);
  const entries = new Cursor(index.subarray(0, index.length - 4 * (restarts + 1)));
  while (!entries.isAtEnd) {
    // Bytes of the key that are shared with the one before, bytes that are not, bytes of the value.
    entries.varint();
    const keyBytes = entries.varint();
    entries.varint();
    entries.skip(keyBytes);
    blockAt(table, entries);
  }
}

/** LevelDB's binding never verifies these checksums: a corrupt block hides records, or brings back older values. */
export function isTableIntact(table: Buffer): boolean {
  if (table.length < footerBytes || table.readBigUInt64LE(table.length - 8) !== magic) return false;
  const footer = new Cursor(table.subarray(-footerBytes));
  try {
    for (const index of [blockAt(table, footer), blockAt(table, footer)]) verifyBlocksOf(table, index);
    return true;
  } catch (error) {
    if ((error as Error).name === 'RangeError') return false;
    throw error;
  }
}
