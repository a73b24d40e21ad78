import type { ResultLoss } from '../contracts/result-codec.js';
import { exact, findJsonLoss } from '../json/changed-by-json.js';
import { withoutParsing } from '../json/json-text.js';
import { shared } from '../versions/shared.js';

const noted = shared('resultLosses', new WeakMap<object, ResultLoss>());

const exactLossOf = (result: unknown): ResultLoss | null => findJsonLoss(result, exact);

/** The part of a command's result that JSON would change; null if there is none. `isEncoded` says that it has no cycle. */
export function resultLossOf(result: unknown, isEncoded: boolean): ResultLoss | null {
  try {
    if (!isEncoded) return findJsonLoss(result, { ...exact, ancestors: new Set() });
    return withoutParsing(exactLossOf, result) ?? noted.get(result as object) ?? null;
  } catch {
    // A getter has thrown, which must not fail the command.
    return null;
  }
}

/** What `noteResultLoss` has found for this very object. A copy of it has no note. */
export function notedLossOf(envelope: object): ResultLoss | undefined {
  return noted.get(envelope);
}

/**
 * Says that `envelope`, the result of a command, holds `result` as encoded JSON. If that has changed a part of it, the
 * caller gets an error. The envelope itself is replicated state, so it cannot say so.
 */
export function noteResultLoss(envelope: object, result: unknown): void {
  const loss = result === undefined ? null : resultLossOf(result, true);
  if (loss !== null) noted.set(envelope, loss);
}
