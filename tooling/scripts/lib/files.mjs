import { existsSync, readdirSync } from 'node:fs';

/** The matching paths at any depth, relative to the folder. @param {string} folder @param {RegExp} pattern */
export function filesIn(folder, pattern) {
  const names = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
  return names.filter((name) => pattern.test(name)).sort();
}
