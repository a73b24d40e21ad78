import { bytePrefixRange } from '../access/ranges.js';
import { isRequestAs } from '../access/requests.js';
import { separatorProblem } from '../access/separators.js';
import { explicitRanges } from '../access/types.js';
import { isObject } from '../checks/fields.js';
import { withoutPayload } from './command-checks.js';

/**
 * Throws if a command grants a prefix without a separator. It runs before a proposal and never in `apply`, because logs hold such
 * grants, which keep their meaning.
 */
export function checkGrants(given: unknown): void {
  const command = isRequestAs(given) ? given.request : given;
  if (!isObject(command) || command.type !== 'access' || explicitRanges in command) return;
  const { changes } = Object(withoutPayload(command));
  for (const change of Array.isArray(changes) ? changes : []) {
    const { op, start, end } = Object(change);
    if (op !== 'permit' || typeof start !== 'string' || end !== bytePrefixRange(start).end) continue;
    const problem = separatorProblem(Buffer.from(start, 'latin1').toString());
    if (problem !== undefined) throw new Error(problem);
  }
}
