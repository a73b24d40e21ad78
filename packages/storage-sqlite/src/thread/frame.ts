/** What a number, or the length of a byte string, takes in a frame. */
export const fieldBytes = 8;

/** A sequence of numbers and byte strings, which is read in the order in which it was written. */
export class Frame {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  rewind(): this {
    this.#at = 0;
    return this;
  }

  putNumber(value: number): this {
    this.#view.setFloat64(this.#at, value, true);
    this.#at += fieldBytes;
    return this;
  }

  putBytes(value: Uint8Array): this {
    this.putNumber(value.length);
    this.#bytes.set(value, this.#at);
    this.#at += value.length;
    return this;
  }

  number(): number {
    this.#at += fieldBytes;
    return this.#view.getFloat64(this.#at - fieldBytes, true);
  }

  /** A view, which the next frame overwrites. */
  bytes(): Uint8Array {
    const length = this.number();
    this.#at += length;
    return this.#bytes.subarray(this.#at - length, this.#at);
  }
}
