const unit = /(?<=..)(in)?(ms|msecs?|millis|milliseconds?|secs?|seconds?|mins?|minutes?|hours?|days?)$/;

function lowerCaseOf(name: string): string {
  return name.toLowerCase().replace(/[-_\s]/g, '');
}

/** The name in lower case, without separators and without a unit of time: `TTL_ms` gives `ttl`. */
function plainName(name: string): string {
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
  return closestMatch(given, [known], known.length >= 9 ? 2 : 1) !== undefined;
}

function sorted(word: string): string {
  return [...word].sort().join('');
}

/** The first of the candidates that need the fewest edits to become `name`, if those are at most `maxEdits`. */
export function closestMatch(name: string, candidates: Iterable<string>, maxEdits: number): string | undefined {
  let closest: string | undefined;
  let limit = maxEdits;
  for (const candidate of candidates) {
    if (Math.abs(candidate.length - name.length) > limit) continue;
    const edits = editsBetween(name, candidate);
    if (edits <= limit) [closest, limit] = [candidate, edits - 1];
  }
  return closest;
}

/** The insertions, deletions, replacements and swaps of neighbours that turn `a` into `b`. */
function editsBetween(a: string, b: string): number {
  let before: number[] = [];
  let last = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 0; i < a.length; i++) {
    const row = [i + 1];
    for (let j = 0; j < b.length; j++) {
      const edits = Math.min(last[j + 1]! + 1, row[j]! + 1, last[j]! + (a[i] === b[j] ? 0 : 1));
      const isSwap = a[i] === b[j - 1] && a[i - 1] === b[j];
      row.push(isSwap ? Math.min(edits, before[j - 1]! + 1) : edits);
    }
    [before, last] = [last, row];
  }
  return last[b.length]!;
}
