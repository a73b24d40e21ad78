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

/** Faults whose victim must be able to answer when they are healed. */
const alone = ['paused-holder'];
const cuts = ['partition', 'one-way', 'dead-connections'];

/** The faults that can be added to `name`. None of them harms data. @param {string} name */
function extrasFor(name) {
  // Two partitions at once would share their evidence and their heal.
  if ([...cuts, 'no-quorum', 'all-connections-dead'].includes(name)) return ['pause', 'kill'];
  if (name === 'pause') return [...cuts, 'kill'];
  return ['pause', ...cuts, ...(['full-disk', 'low-disks', 'large-values'].includes(name) ? ['kill'] : [])];
}

/**
 * Yields rounds of fault names for ever. Every fault runs once before any repeats. Half of the rounds add a pause, a
 * kill or a partition, so a round harms the data of at most one node.
 * @param {number} seed
 * @param {string[]} names
 * @returns {Generator<string[], never>}
 */
export function* plan(seed, names) {
  const dice = new Dice(`${seed}/plan`);
  for (;;)
    for (const name of dice.shuffle(names))
      yield dice.int(2) === 0 || alone.includes(name) ? [name] : [name, dice.pick(extrasFor(name))];
}
