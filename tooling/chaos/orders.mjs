// Compares what the services' definition has done with the orders that were sent to it.

/** @typedef {Record<'placed' | 'events' | 'shipped' | 'jobs', string[]>} Traces The ids of the orders in each place. */

export class Orders {
  /** @type {Set<string>} */
  acknowledged = new Set();
  #sent = 0;

  /** Some timers run before the next order, and others outlast a restart. */
  next() {
    const number = this.#sent++;
    return { id: String(number), delayMs: 1 + (number % 11) * 500 };
  }

  /** @param {Traces} traces */
  violations({ placed, ...effects }) {
    const inState = new Set(placed);
    const lost = this.acknowledged.difference(inState);
    const problems = lost.size > 0 ? [`the state lacks the acknowledged orders ${sampleOf(lost)}`] : [];
    for (const [place, ids] of Object.entries({ placed, ...effects })) {
      const distinct = new Set(ids);
      if (distinct.size < ids.length) problems.push(`${ids.length - distinct.size} orders are repeated in "${place}"`);
      const differing = distinct.symmetricDifference(inState);
      if (differing.size > 0) problems.push(`"${place}" differs from the state in the orders ${sampleOf(differing)}`);
    }
    return problems;
  }
}

/** @param {Set<string>} ids */
const sampleOf = (ids) => `${ids.values().take(5).toArray().join(', ')} (${ids.size} in all)`;
