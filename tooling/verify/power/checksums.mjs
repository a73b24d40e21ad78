import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** A checksum of each file below a folder, by its relative path. @param {string} folder */
export function checksumsIn(folder) {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();
  const sumOf = (/** @type {string} */ name) =>
    createHash('sha1')
      .update(readFileSync(join(folder, name)))
      .digest('base64');
  return Object.fromEntries(
    names.filter((name) => statSync(join(folder, name)).isFile()).map((name) => [name, sumOf(name)]),
  );
}
