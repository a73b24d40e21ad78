import { runLane, wholeRunMs } from './lane.mjs';

/**
 * @typedef {import('./hunt.mjs').MutantResult} MutantResult
 * @typedef {{ seed: number, plan: import('./mutant.mjs').PlanChanges & { safetyMs: number }, verdicts: MutantResult[] }} Trial
 */

/**
 * A seed that also fails on the unpatched engine is not a kill. Runs each killing seed once without a mutant, for as
 * long as the mutants survived, and revokes the kills of seeds that fail.
 * @param {MutantResult[]} verdicts
 * @param {number} workers
 * @param {(program: import('./lane.mjs').Program) => Promise<void>} [run]
 * @returns {Promise<MutantResult[]>}
 */
export async function withoutFalseKills(verdicts, workers, run = runLane) {
  const trials = trialsOf(verdicts).values();
  /** @type {Map<MutantResult, string>} */
  const refuted = new Map();
  /** @returns {import('./lane.mjs').Program} */
  function* program() {
    for (const { seed, plan, verdicts } of trials) {
      const { invariant } = yield { seed, plan, countAssertions: false };
      if (invariant !== null) for (const verdict of verdicts) refuted.set(verdict, invariant);
    }
  }
  await Promise.all(Array.from({ length: workers }, () => run(program())));
  return verdicts.map((verdict) => {
    const invariant = refuted.get(verdict);
    if (invariant === undefined) return verdict;
    const why = `seed ${verdict.seed} breaks "${invariant}" without the mutant, too`;
    return { ...verdict, killed: false, why };
  });
}

/**
 * One trial for all mutants that the same run killed.
 * @param {MutantResult[]} verdicts
 */
function trialsOf(verdicts) {
  /** @type {Map<string, Trial>} */
  const trials = new Map();
  for (const verdict of verdicts) {
    const { killed, seed, plan, at = wholeRunMs } = verdict;
    if (!killed || seed === undefined) continue;
    const key = JSON.stringify([seed, plan]);
    const trial = trials.get(key) ?? { seed, plan: { ...plan, safetyMs: 0 }, verdicts: [] };
    trial.plan.safetyMs = Math.min(plan.safetyMs ?? wholeRunMs, Math.max(trial.plan.safetyMs, Math.ceil(at)));
    trial.verdicts.push(verdict);
    trials.set(key, trial);
  }
  return [...trials.values()];
}
