import type { MapState } from '../map-state.js';
import { blockHeaderBytes, corrupt, readU64 } from './format.js';

/** Builds the state from the records of one format. */
export interface RecordDecoder {
  read(reader: BlockReader): void;
  finish(): MapState;
}

/** Reads what `SnapshotWriter` wrote into one block. */
export class BlockReader {
  #at = blockHeaderBytes;
  readonly #block: Buffer;

  constructor(block: Buffer) {
    this.#block = block;
  }

  get hasMore(): boolean {
    return this.#at < this.#block.length;
  }

  u32(): number {
    return this.#block.readUInt32LE(this.#skip(4));
  }

  u64(): number {
    return readU64(this.#block, this.#skip(8));
  }

  number(): number {
    let value = 0;
    for (let scale = 1; ; scale *= 0x80) {
      const byte = this.#block[this.#skip(1)]!;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
  }

  text(length = this.u32(), encoding: 'utf8' | 'utf16le' = 'utf8'): string {
    return length === 0 ? '' : this.#block.toString(encoding, this.#skip(length), this.#at);
  }

  /** Reads a stored value. It is JSON in UTF-8, or raw bytes if its first byte is 0 (`rawMark`). */
  value(): string {
    const length = this.u32();
    const start = this.#skip(length);
    return this.#block.toString(this.#block[start] === 0 ? 'latin1' : 'utf8', start, this.#at);
  }

  /** Returns the position before the skip. */
  #skip(bytes: number): number {
    this.#at += bytes;
    if (this.#at > this.#block.length) throw corrupt('a record is truncated');
    return this.#at - bytes;
  }
}
