/** A prefix that ends in a letter or digit also covers its longer neighbours: `tenant-1` has the keys of `tenant-10`. */

import { isObject } from '../checks/fields.js';
import { withoutPayload } from '../requests/command-checks.js';
import { bytePrefixRange } from './ranges.js';
import { isRequestAs } from './requests.js';
import { quoted } from './words.js';

/** Why a prefix cannot be a namespace, or be granted; undefined if it can. */
export function separatorProblem(prefix: string): string | undefined {
  if (!/[\p{L}\p{M}\p{N}]$/u.test(prefix)) return undefined;
  const [given, longer, better] = [prefix, `${prefix}2`, `${prefix}/`].map(quoted);
  return `the prefix ${given} would also cover the keys of ${longer}: end it with a separator, as in ${better}`;
}

/**
 * Throws if a command grants such a prefix. It runs before a proposal and never in `apply`, because logs hold such
 * grants, which keep their meaning.
 */
export function checkGrants(given: unknown): void {
  const command = isRequestAs(given) ? given.request : given;
  if (!isObject(command) || command.type !== 'access') return;
  const { changes } = Object(withoutPayload(command));
  for (const change of Array.isArray(changes) ? changes : []) {
    const { op, start, end } = Object(change);
    if (op !== 'permit' || typeof start !== 'string' || end !== bytePrefixRange(start).end) continue;
    const problem = separatorProblem(Buffer.from(start, 'latin1').toString());
    if (problem !== undefined) throw new Error(problem);
  }
}
