import { Buffer } from 'node:buffer';

/** The outcome of a call is one of these two, the hash of its result, which is negative, or 0 if it is no command. */
export const rejectedOutcome = 1;
export const succeededOutcome = 3;
/** Marks an entry that has no outcome in the list. */
const noCall = 2;
const outcomeBytes = 4;

/** Collects the outcomes of consecutive entries as 32 bits each, little-endian, so that a command allocates nothing. */
export class OutcomeList {
  /** The last entry that was added. */
  lastIndex = 0;
  #view = new DataView(new ArrayBuffer(1_024));
  #length = 0;
  readonly #rejections: [index: number, outcome: number][] = [];

  get isEmpty(): boolean {
    return this.#length === 0;
  }

  /** Call it with rising indexes. */
  add(index: number, outcome: number): void {
    if (this.#length > 0) for (let skipped = this.lastIndex + 1; skipped < index; skipped++) this.#push(noCall);
    this.#push(outcome);
    if (outcome === rejectedOutcome) this.#rejections.push([index, outcome]);
    this.lastIndex = index;
  }

  /** All outcomes up to `lastIndex` as `calls`, and the rejections among them as `outcomes`. The list is empty afterwards. */
  take(): { readonly calls: Buffer; readonly outcomes: readonly [index: number, outcome: number][] } {
    const calls = Buffer.from(this.#view.buffer.slice(0, this.#length));
    this.#length = 0;
    return { calls, outcomes: this.#rejections.splice(0) };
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

/** The index and the outcome of each call in the `calls` of an `OutcomeList`. */
export function unpackOutcomes(packed: Buffer, lastIndex: number): [index: number, outcome: number][] {
  const pairs: [number, number][] = [];
  let index = lastIndex - packed.length / outcomeBytes + 1;
  for (let at = 0; at < packed.length; at += outcomeBytes, index++) {
    const outcome = packed.readInt32LE(at);
    if (outcome !== noCall) pairs.push([index, outcome]);
  }
  return pairs;
}
