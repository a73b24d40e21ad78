import { createHash } from 'node:crypto';

/** Random choices that follow from a name. Each round has its own, so timing cannot shift the schedule. */
export class Dice {
  #draws = 0;

  /** @param {string} name */
  constructor(name) {
    this.name = name;
  }

  /** An integer in [0, bound). @param {number} bound */
  int(bound) {
    return (
      createHash('sha256')
        .update(`${this.name}/${this.#draws++}`)
        .digest()
        .readUIntBE(0, 6) % bound
    );
  }

  /** @template T @param {readonly T[]} items @returns {T} */
  pick(items) {
    return /** @type {T} */ (items[this.int(items.length)]);
  }

  /** @template T @param {readonly T[]} items @returns {T[]} */
  shuffle(items) {
    const left = [...items];
    return items.flatMap(() => left.splice(this.int(left.length), 1));
  }
}

/**
 * Endless rounds, as names of faults. Every fault has its turn before any has a second one. Half of the rounds add a pause
 * or a partition, which lose no data: a round harms the data of at most one node.
 * @param {number} seed
 * @param {string[]} names
 * @returns {Generator<string[], never>}
 */
export function* plan(seed, names) {
  const dice = new Dice(`${seed}/plan`);
  const extras = ['pause', 'partition', 'one-way', 'dead-connections'];
  for (;;)
    for (const name of dice.shuffle(names)) {
      // Two partitions at once would share their evidence and their heal.
      const choices = name === 'pause' ? extras.slice(1) : extras.includes(name) ? ['pause'] : extras;
      yield dice.int(2) === 0 ? [name] : [name, dice.pick(choices)];
    }
}
