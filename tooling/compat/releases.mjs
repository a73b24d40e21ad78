import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { outputOf } from '../processes/command.mjs';
import { root } from '../scripts/lib/workspace.mjs';

/** One folder for each pinned release, named after its version. */
export const releasesFolder = join(root, 'tooling', 'compat', 'releases');

/** The folder for the workloads of a version of the map that no release has yet. */
export const unreleased = 'unreleased';

/** The versions of the pinned releases, oldest first. */
export const pinnedReleases = () =>
  readdirSync(releasesFolder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== unreleased)
    .map(({ name }) => name)
    .sort((one, other) => one.localeCompare(other, 'en', { numeric: true }));

export const lastRelease = () => pinnedReleases().at(-1) ?? '';

/** The commit that a pinned release was built from. @param {string} release */
export const commitOf = (release) => readFileSync(join(releasesFolder, release, 'commit'), 'utf8').trim();

/** The pinned releases that have a file: each keeps only those that show something that no other's do. @param {string} file */
export const releasesWith = (file) => pinnedReleases().filter((name) => existsSync(join(releasesFolder, name, file)));

/**
 * @param {string} release
 * @param {string} file
 * @returns {unknown}
 */
export const readPinned = (release, file) => JSON.parse(readFileSync(join(releasesFolder, release, file), 'utf8'));

/**
 * @param {string} folder
 * @param {string} archive
 */
export async function pack(folder, archive) {
  await outputOf('tar', ['--numeric-owner', '-czf', archive, '-C', folder, ...readdirSync(folder).sort()]);
}

/**
 * @param {string} release
 * @param {string} archive
 * @param {string} folder
 */
export async function unpackPinned(release, archive, folder) {
  mkdirSync(folder, { recursive: true });
  await outputOf('tar', ['-xzf', join(releasesFolder, release, archive), '-C', folder]);
}
