/** What an installation has put into a project. */
import { deepStrictEqual } from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

/** @typedef {import('./project.mjs').Project} Project */

/**
 * The installed files, each once. After an update, pnpm keeps the old versions in `.pnpm` as a cache, so a folder there counts only if a
 * link leads to it.
 * @param {string} project
 */
function installedFiles(project) {
  const modules = realpathSync(join(project, 'node_modules'));
  const store = join(modules, '.pnpm');
  const folders = new Set([modules, join(store, 'node_modules')].filter(existsSync));
  const files = [];
  for (const folder of folders) {
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      const path = join(folder, entry.name);
      if (entry.isFile()) files.push(path);
      else if (entry.isDirectory() && path !== store) folders.add(path);
      else if (entry.isSymbolicLink() && existsSync(path)) {
        const [stored = ''] = relative(store, realpathSync(path)).split(sep);
        if (stored !== '..') folders.add(join(store, stored));
      }
    }
  }
  return files;
}

/** The name of each installed package, once for each copy. @param {Project} project */
export function installedNames({ folder }) {
  const yarnLock = join(folder, 'yarn.lock');
  if (existsSync(yarnLock)) return readFileSync(yarnLock, 'utf8').match(/(?<=^ {2}resolution: ")@?[^@]+/gm) ?? [];
  const manifest = /(?<=node_modules\/)(@[^/]+\/)?[^/]+(?=\/package\.json$)/;
  return installedFiles(folder).flatMap((file) => manifest.exec(file)?.[0] ?? []);
}

/** @param {Project} project */
export const installedMegabytes = ({ folder }) =>
  installedFiles(folder).reduce((sum, file) => sum + statSync(file).size, 0) / 1e6;

/** Requires one copy of base, and none of the `absent` packages. @param {Project} project @param {string[]} absent */
export function checkContents(project, absent = []) {
  const base = `${project.scope}/base`;
  deepStrictEqual(
    installedNames(project).filter((name) => name === base || absent.includes(name)),
    [base],
  );
}
