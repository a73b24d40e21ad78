/** Decides whether a figure grows. */

/** @typedef {Partial<Record<keyof typeof allowances, number>>} Figures */

const MiB = 1024 * 1024;

/**
 * How far a figure may rise: by a share of itself, and by an amount. One that grows steadily from zero rises by two thirds from the middle third to the last.
 */
const allowances = {
  diskBytes: { share: 0.2, amount: 0 },
  snapshotBytes: { share: 0.05, amount: 0 },
  mapBytes: { share: 0, amount: 2_048 },
  heapBytes: { share: 0, amount: 1.5 * MiB },
  bufferBytes: { share: 0.1, amount: 4 * MiB },
  descriptors: { share: 0, amount: 4 },
  // Timeouts outlast a round, so more are pending when the rounds are faster.
  timers: { share: 0, amount: 16 },
  series: { share: 0, amount: 8 },
};

const meanOf = (/** @type {number[]} */ values) =>
  Math.round(values.reduce((sum, value) => sum + value) / values.length);

/**
 * Compares the mean of each figure in the last third of the rounds with that in the middle third. The first third fills caches and histories.
 * @param {Figures[]} rounds
 */
export function compareThirds(rounds) {
  const third = Math.floor(rounds.length / 3);
  const names = /** @type {(keyof Figures)[]} */ (Object.keys(rounds[0] ?? {}));
  return names.map((name) => {
    const values = rounds.map((figures) => Number(figures[name]));
    const middle = meanOf(values.slice(-2 * third, -third));
    const last = meanOf(values.slice(-third));
    const { share, amount } = allowances[name];
    return { name, middle, last, isLevel: last <= middle * (1 + share) + amount };
  });
}
