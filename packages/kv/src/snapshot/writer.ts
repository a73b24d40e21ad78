import { crc32 } from 'node:zlib';
import type { TreeView } from '../tree/view.js';
import { blockBytes, blockHeaderBytes, checksumOf, signature, trailerBytes, writeU64 } from './format.js';

/** Text up to this length is copied in JavaScript, which is faster than a native call to `Buffer.write`. */
const maxCopiedLength = 40;

/** Writes records into blocks. Yield `start()`, then `take()` whenever `endRecord()` returns true, then `finish()`. */
export class SnapshotWriter {
  #buffer = newBlock();
  #end = blockHeaderBytes;
  #checksum = 0;
  #records = 0;

  start(format: number): Buffer {
    const magic = Buffer.concat([signature, Uint8Array.of(format)]);
    this.#checksum = crc32(magic);
    return magic;
  }

  /**
   * Writes a record of format 1: the lengths of key and value (u32 each), the version (u64), then key and value in
   * UTF-8.
   */
  pair(key: string, text: string, version: number): void {
    // UTF-8 takes at most three bytes for each unit of UTF-16.
    this.#reserve(16 + 3 * (key.length + text.length));
    const keyStart = this.#end + 16;
    const keyLength = this.#buffer.write(key, keyStart);
    const textLength = this.#buffer.write(text, keyStart + keyLength);
    this.#buffer.writeUInt32LE(keyLength, this.#end);
    this.#buffer.writeUInt32LE(textLength, this.#end + 4);
    writeU64(this.#buffer, version, this.#end + 8);
    this.#end = keyStart + keyLength + textLength;
  }

  /** A non-negative safe integer: seven bits per byte, lowest first, with the top bit set in all but the last. */
  number(value: number): void {
    this.#reserve(8);
    let rest = value;
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) this.#buffer[this.#end++] = 0x80 + (rest % 0x80);
    this.#buffer[this.#end++] = rest;
  }

  /** The length in bytes (u32), and the text. */
  text(text: string, encoding: 'utf8' | 'utf16le' | 'latin1' = 'utf8'): void {
    this.#reserve(4 + (encoding === 'latin1' ? 1 : 3) * text.length);
    const isCopied = text.length <= maxCopiedLength && encoding !== 'utf16le' && this.#copyAscii(text, this.#end + 4);
    const length = isCopied ? text.length : this.#buffer.write(text, this.#end + 4, encoding);
    this.#end = this.#buffer.writeUInt32LE(length, this.#end) + length;
  }

  /**
   * Copies the text into the block, one byte per character. Returns false if it is not ASCII, and must be written
   * again.
   */
  #copyAscii(text: string, at: number): boolean {
    const buffer = this.#buffer;
    let bits = 0;
    for (let i = 0; i < text.length; i++) {
      const code = text.charCodeAt(i);
      bits |= code;
      buffer[at + i] = code;
    }
    return bits < 0x80;
  }

  /** Returns whether the block is full. */
  endRecord(): boolean {
    this.#records++;
    return this.#end - blockHeaderBytes >= blockBytes;
  }

  take(): Buffer {
    const block = this.#seal(this.#buffer.subarray(0, this.#end), this.#end - blockHeaderBytes);
    this.#buffer = newBlock();
    this.#end = blockHeaderBytes;
    return block;
  }

  *finish(): Generator<Buffer> {
    if (this.#end > blockHeaderBytes) yield this.take();
    const end = Buffer.alloc(blockHeaderBytes + trailerBytes);
    writeU64(end, this.#records, blockHeaderBytes);
    yield this.#seal(end, 0);
  }

  #seal(block: Buffer, length: number): Buffer {
    block.writeUInt32LE(length, 0);
    this.#checksum = checksumOf(block, this.#checksum);
    block.writeUInt32LE(this.#checksum, 4);
    return block;
  }

  #reserve(bytes: number): void {
    if (this.#end + bytes <= this.#buffer.length) return;
    const larger = Buffer.allocUnsafe(this.#end + bytes);
    this.#buffer.copy(larger, 0, 0, this.#end);
    this.#buffer = larger;
  }
}

/** Writes one record per pair of a tree, and yields the blocks that become full. */
export function* section<V>(
  writer: SnapshotWriter,
  view: TreeView<V>,
  write: (writer: SnapshotWriter, key: string, value: V) => void,
): Generator<Buffer> {
  for (const { keys, values } of view.leaves()) {
    for (let i = 0; i < keys.length; i++) {
      write(writer, keys[i]!, values[i]!);
      if (writer.endRecord()) yield writer.take();
    }
  }
}

function newBlock(): Buffer {
  return Buffer.allocUnsafe(blockHeaderBytes + 2 * blockBytes);
}
