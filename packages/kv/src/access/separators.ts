/** A prefix that ends in a letter or digit also covers its longer neighbours: `tenant-1` has the keys of `tenant-10`. */

import { quoted } from './words.js';

/** Why a prefix cannot be a namespace, or be granted; undefined if it can. */
export function separatorProblem(prefix: string): string | undefined {
  if (!/[\p{L}\p{M}\p{N}]$/u.test(prefix)) return undefined;
  const [given, longer, better] = [prefix, `${prefix}2`, `${prefix}/`].map(quoted);
  return `the prefix ${given} would also cover the keys of ${longer}: end it with a separator, as in ${better}`;
}

/** The same for a namespace. A program that only added the separator would no longer find its keys. */
export function namespaceSeparatorProblem(prefix: string): string | undefined {
  const problem = separatorProblem(prefix);
  return (
    problem &&
    `${problem}. That is another namespace, so move the keys that you have: see docs/guides/map.md#namespaces`
  );
}
