/** What an installation has put into a project. */
import { deepStrictEqual } from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** @typedef {import('./project.mjs').Project} Project */

/** Without links, which lead to pnpm's second name of a package. @param {string} folder @returns {string[]} */
const filesBelow = (folder) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesBelow(path) : entry.isFile() ? [path] : [];
  });

/** The name of each installed package, once for each copy. @param {Project} project */
export function installedNames({ folder }) {
  const yarnLock = join(folder, 'yarn.lock');
  if (existsSync(yarnLock)) return readFileSync(yarnLock, 'utf8').match(/(?<=^ {2}resolution: ")@?[^@]+/gm) ?? [];
  const manifest = /(?<=node_modules\/)(@[^/]+\/)?[^/]+(?=\/package\.json$)/;
  return filesBelow(join(folder, 'node_modules')).flatMap((file) => manifest.exec(file)?.[0] ?? []);
}

/** @param {Project} project */
export const installedMegabytes = ({ folder }) =>
  filesBelow(join(folder, 'node_modules')).reduce((sum, file) => sum + statSync(file).size, 0) / 1e6;

/** Requires one copy of base, and none of the `absent` packages. @param {Project} project @param {string[]} absent */
export function checkContents(project, absent = []) {
  const base = `${project.scope}/base`;
  deepStrictEqual(
    installedNames(project).filter((name) => name === base || absent.includes(name)),
    [base],
  );
}
