import { readFileSync, writeFileSync } from 'node:fs';

/** The seed that killed each mutant in the last recorded audit. Only a hint: any seed may kill it. */
const file = new URL('kills.json', import.meta.url);

/** @returns {Record<string, number>} */
export function readKills() {
  return JSON.parse(readFileSync(file, 'utf8'));
}

/**
 * @param {Record<string, number>} known
 * @param {import('./hunt.mjs').MutantResult[]} verdicts
 */
export function recordKills(known, verdicts) {
  const kills = { ...known };
  for (const { name, killed, seed } of verdicts) if (killed && seed !== undefined) kills[name] = seed;
  const sorted = Object.fromEntries(Object.entries(kills).sort(([a], [b]) => (a < b ? -1 : 1)));
  writeFileSync(file, `${JSON.stringify(sorted, null, 2)}\n`);
}
