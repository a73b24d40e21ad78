import { build } from './mutant.mjs';

/**
 * `seeds`: how many were tried. `plan` and `at`: what the fatal run differed in from its seed, and when it ended. `test`: the
 * test that failed, for a mutant that names a test file.
 *
 * @typedef {{ name: string, killed: boolean, seed?: number, invariant?: string, seeds: number, why?: string,
 *   plan: import('./mutant.mjs').PlanChanges, at?: number, test?: string }} MutantResult
 */

/**
 * Runs seeds with the mutant until one fails, starting with the seed that killed it last time.
 * @param {string} root
 * @param {import('./mutant.mjs').Mutant} mutant
 * @param {{ from: number, count: number }} range
 * @param {number | undefined} last
 * @returns {Generator<import('./lane.mjs').WorkOrder, MutantResult, import('./lane.mjs').Outcome>}
 */
export function* hunt(root, mutant, range, last) {
  const { name, only, seeds: needed = 0 } = mutant;
  const plan = { only, ...mutant.plan };
  const built = build(root, mutant);
  if (built === null) return { name, plan, killed: false, seeds: 0, why: 'its patch no longer fits the source' };
  const { from, count } = range;
  const others = Array.from({ length: Math.max(count, needed) }, (_, i) => from + i).filter((seed) => seed !== last);
  let seeds = 0;
  try {
    for (const seed of last === undefined ? others : [last, ...others]) {
      seeds++;
      const { invariant, at } = yield { seed, plan, countAssertions: false, engine: built.url };
      if (invariant !== null) return { name, plan, killed: true, seed, invariant, seeds, at };
    }
  } finally {
    built.remove();
  }
  return { name, plan, killed: false, seeds, why: `no violation in ${seeds} seeds` };
}
