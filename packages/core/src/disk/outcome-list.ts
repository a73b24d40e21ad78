import { Buffer } from 'node:buffer';

/** Marks an entry that did not run the application's code. No outcome has this value: a hash is negative, the others are 0 and 1. */
const noCall = 2;
const outcomeBytes = 4;

/** Collects the outcomes of consecutive entries as 32 bits each, little-endian, so that a command allocates nothing. */
export class OutcomeList {
  /** The last entry that was added. */
  lastIndex = 0;
  #view = new DataView(new ArrayBuffer(1_024));
  #length = 0;

  get isEmpty(): boolean {
    return this.#length === 0;
  }

  /** Call it with rising indexes. */
  add(index: number, outcome: number): void {
    if (this.#length > 0) for (let skipped = this.lastIndex + 1; skipped < index; skipped++) this.#push(noCall);
    this.#push(outcome);
    this.lastIndex = index;
  }

  /** The outcomes up to `lastIndex`. The list is empty afterwards. */
  take(): Buffer {
    const packed = Buffer.from(this.#view.buffer.slice(0, this.#length));
    this.#length = 0;
    return packed;
  }

  #push(outcome: number): void {
    if (this.#length === this.#view.byteLength) {
      const larger = new Uint8Array(2 * this.#length);
      larger.set(new Uint8Array(this.#view.buffer));
      this.#view = new DataView(larger.buffer);
    }
    this.#view.setInt32(this.#length, outcome, true);
    this.#length += outcomeBytes;
  }
}

/** The index and the outcome of each call in what `OutcomeList.take` returned. */
export function unpackOutcomes(packed: Buffer, lastIndex: number): [index: number, outcome: number][] {
  const pairs: [number, number][] = [];
  let index = lastIndex - packed.length / outcomeBytes + 1;
  for (let at = 0; at < packed.length; at += outcomeBytes, index++) {
    const outcome = packed.readInt32LE(at);
    if (outcome !== noCall) pairs.push([index, outcome]);
  }
  return pairs;
}
