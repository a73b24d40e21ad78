import { type Entry, isRequired, mergeInputs, relax } from './entry.js';
import { kindsOf } from './kinds.js';
import type { CompletedOperation } from './operation.js';
import { type Problem, Search } from './search.js';

/** Limits per attempt. An attempt that exceeds them keeps its operations. */
const ATTEMPT = { maxStates: 200_000, maxSteps: 500_000 };
/** Total step limit. */
const MAX_STEPS = 2_000_000;

/**
 * Finds a small set of required operations, including `culprit`, that makes the problem impossible. Sorted by
 * invocation.
 *
 * Removing operations would prove nothing: any read is wrong without the write that it saw. Instead, an operation is
 * made optional, and stays so only if the problem is still impossible. The result thus cannot be ordered *whatever the
 * other operations did*, so it also fails by itself.
 */
export function minimise<State, Input, Output>(
  problem: Problem<State, Input, Output>,
  culprit: Entry<Input, Output>,
): CompletedOperation<Input, Output>[] {
  const isCulprit = ({ operation }: Entry<Input, Output>) => operation === culprit.operation;
  const required = problem.entries.filter(isRequired).sort((a, b) => b.end - a.end);
  const positions = new Map(required.map((entry, index) => [entry, index]));
  const twins = earlierTwins(mergeInputs(problem.model, required));
  let kept: readonly number[] = [...required.keys()].filter((index) => !isCulprit(required[index]!));
  let steps = 0;

  const isStillImpossible = (candidate: readonly number[]) => {
    const keep = new Set(candidate);
    const isKept = (index: number) => keep.has(index) || isCulprit(required[index]!);
    if (twins.some((twin, index) => twin !== undefined && isKept(index) && !isKept(twin))) return false;
    const entries = relax(problem.entries, (entry) => isRequired(entry) && !isKept(positions.get(entry)!));
    const search = new Search({ ...problem, entries, limits: ATTEMPT });
    steps += search.steps;
    return search.verdict === 'violation';
  };

  for (let size = kept.length; size >= 1; size = size >> 1) {
    for (let from = 0; from < kept.length && steps < MAX_STEPS;) {
      const candidate = [...kept.slice(0, from), ...kept.slice(from + size)];
      if (isStillImpossible(candidate)) kept = candidate;
      else from += size;
    }
  }
  const core = new Set(kept.map((index) => required[index]!));
  return problem.entries
    .filter((entry) => core.has(entry) || isCulprit(entry))
    .flatMap(({ operation }) => (operation.outcome === 'ok' ? [operation] : []));
}

/**
 * For each entry, last return first, the equal one that returns before it. The search has always let that one take effect
 * first, so the starts say nothing of histories in which the later one is required and the earlier is not.
 */
function earlierTwins(entries: readonly Entry<unknown, unknown>[]): (number | undefined)[] {
  const { calls } = kindsOf(entries);
  return entries.map((_, index) => {
    const twin = calls.indexOf(calls[index]!, index + 1);
    return twin === -1 ? undefined : twin;
  });
}
