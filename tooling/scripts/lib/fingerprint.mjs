import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';

/** A hash of the names and contents of files, by which the build knows whether a step's inputs changed. @param {string[]} files */
export function fingerprintOf(files) {
  const hash = createHash('sha256');
  for (const file of files.filter(existsSync)) hash.update(basename(file)).update(readFileSync(file));
  return hash.digest('hex').slice(0, 16);
}

/** The matching paths at any depth, relative to the folder. @param {string} folder @param {RegExp} pattern */
export function filesIn(folder, pattern) {
  const names = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
  return names.filter((name) => pattern.test(name)).sort();
}
