/**
 * The same seed gives the same numbers in [0, 1) (mulberry32).
 * @param {number} seed
 * @returns {import('@raft/core').Random}
 */
export function seededRandom(seed) {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = state;
    mixed = Math.imul(mixed ^ (mixed >>> 15), mixed | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/** The random choices of one run. */
export class Draws {
  #random;

  /** @param {number} seed */
  constructor(seed) {
    this.#random = seededRandom(seed * 7_919);
  }

  /**
   * One of the values. Repeat a value to make it more likely.
   * @template T
   * @param {readonly T[]} values
   */
  one(values) {
    return /** @type {T} */ (values[Math.floor(this.#random() * values.length)]);
  }

  /**
   * @param {number} least
   * @param {number} most
   */
  between(least, most) {
    return least + this.#random() * (most - least);
  }

  /** @param {number} probability */
  chance(probability) {
    return this.#random() < probability;
  }
}
