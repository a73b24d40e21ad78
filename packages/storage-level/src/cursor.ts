/** Reads LevelDB's encodings one after the other. Throws a `RangeError` at the end of the bytes. */
export class Cursor {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#bytes.length;
  }

  varint(): number {
    let value = 0;
    for (let weight = 1; ; weight *= 128) {
      const byte = this.#bytes.readUInt8(this.#at++);
      value += (byte & 0x7f) * weight;
      if (byte < 0x80) return value;
    }
  }

  /** Skips `length` bytes. Default: reads the length from a varint prefix. */
  skip(length = this.varint()): void {
    this.#at += length;
  }
}
