import { Counter } from './counter.mjs';

const pieceBytes = 1024 * 1024;

/** A counter with snapshots of any size, which it does not hold in memory. */
export class Ballast extends Counter {
  #pieces;

  /** @param {number} bytes of a snapshot */
  constructor(bytes) {
    super();
    this.#pieces = Math.ceil(bytes / pieceBytes);
  }

  /** @override */
  async *snapshot() {
    const count = Buffer.alloc(pieceBytes, 7);
    count.writeDoubleLE(this.query());
    yield count;
    const ballast = Buffer.alloc(pieceBytes, 7);
    for (let piece = 1; piece < this.#pieces; piece++) yield ballast;
  }

  /** @override @param {AsyncIterable<Uint8Array>} snapshot */
  async restore(snapshot) {
    let bytes = 0;
    for await (const piece of snapshot) {
      if (bytes === 0) this.count = Buffer.from(piece).readDoubleLE();
      bytes += piece.length;
    }
    if (bytes !== this.#pieces * pieceBytes) throw new Error(`a snapshot has ${bytes} bytes`);
  }
}
