import { realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

/**
 * The absolute path without links, as far as it exists. A deploy tool links `releases/7/data` to a shared directory, and
 * later removes `releases/7` while a process of that release may still run.
 */
export function realPathOf(given: string): string {
  const path = resolve(given);
  try {
    return realpathSync(path);
  } catch {
    return dirname(path) === path ? path : join(realPathOf(dirname(path)), basename(path));
  }
}
