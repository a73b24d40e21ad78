const unit = /(?<=..)(in)?(ms|msecs?|millis|milliseconds?|secs?|seconds?|mins?|minutes?|hours?|days?)$/;

function lowerCaseOf(name: string): string {
  return name.toLowerCase().replace(/[-_\s]/g, '');
}

/** The name in lower case, without separators and without a unit of time: `TTL_ms` gives `ttl`. */
export function plainName(name: string): string {
  return lowerCaseOf(name).replace(unit, '');
}

/** Whether `name` is `option` in another case or unit, or with a typing mistake. A long option may have two mistakes. */
export function isMisspelling(name: string, option: string): boolean {
  const spellings = [lowerCaseOf(option), plainName(option)];
  return spellings.some((known) => isTypoOf(lowerCaseOf(name), known) || isTypoOf(plainName(name), known));
}

function isTypoOf(given: string, known: string): boolean {
  // Replacing a letter of a short word makes another word: `team` is not meant as `term`, nor `env` as `end`.
  if (known.length <= 4 && given.length === known.length) return sorted(given) === sorted(known);
  return isWithin(given, known, known.length >= 9 ? 2 : 1);
}

function sorted(word: string): string {
  return [...word].sort().join('');
}

/** Whether at most `edits` insertions, deletions, replacements or swaps of neighbours turn `a` into `b`. */
function isWithin(a: string, b: string, edits: number): boolean {
  if (a === b) return true;
  if (edits === 0 || Math.abs(a.length - b.length) > edits) return false;
  let at = 0;
  while (a[at] === b[at]) at++;
  const skipping = (inA: number, inB: number): boolean => isWithin(a.slice(at + inA), b.slice(at + inB), edits - 1);
  const isSwap = a[at] === b[at + 1] && a[at + 1] === b[at];
  return skipping(1, 0) || skipping(0, 1) || skipping(1, 1) || (isSwap && skipping(2, 2));
}
