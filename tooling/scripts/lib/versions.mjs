import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { applyReleasePlan } from '@changesets/apply-release-plan';
import { readConfig } from '@changesets/config';
import { getReleasePlan } from '@changesets/get-release-plan';
import { getPackages } from '@manypkg/get-packages';
import { packages, publishedRange } from './packages.mjs';
import { inPublishingOrder } from './publishing.mjs';
import { root } from './workspace.mjs';

/** @type {{ fixed: string[][] }} */
const { fixed } = JSON.parse(readFileSync(join(root, '.changeset/config.json'), 'utf8'));

/** The packages that share a version with this one, and itself. @param {string} name */
const groupOf = (name) => fixed.find((group) => group.includes(name)) ?? [name];

/** @param {string} name */
function rangesOf(name) {
  const manifest = packages.get(name)?.manifest;
  return { ...manifest?.dependencies, ...manifest?.peerDependencies };
}

/** Gives each of `packages` its next version. */
export async function planVersions() {
  const plan = await getReleasePlan(root);
  followMinorVersions(plan.releases);
  for (const release of plan.releases) {
    const source = packages.get(release.name);
    if (source !== undefined && release.newVersion !== undefined) source.manifest.version = release.newVersion;
  }
  return plan;
}

/**
 * A package that needs the next minor version of another gets a minor version too. Changesets would make it a patch, and a
 * plain `npm update` would then bring new formats.
 * @param {Awaited<ReturnType<typeof getReleasePlan>>['releases']} releases
 */
export function followMinorVersions(releases) {
  const releaseOf = (/** @type {string} */ name) => releases.find((release) => release.name === name);
  const isBeyondPatch = (/** @type {string} */ name) => ['minor', 'major'].includes(releaseOf(name)?.type ?? '');
  for (const { manifest } of inPublishingOrder()) {
    const { name, version } = manifest;
    const ranges = groupOf(name).flatMap((member) => Object.entries(rangesOf(member)));
    const follows = ranges.some(([needed, range]) => /^workspace:[~^]$/.test(range) && isBeyondPatch(needed));
    if (!follows || isBeyondPatch(name)) continue;
    const release = releaseOf(name);
    if (release === undefined) releases.push({ name, oldVersion: version, changesets: [], ...minorAfter(version) });
    else Object.assign(release, minorAfter(version));
  }
}

/** @param {string} version */
function minorAfter(version) {
  const [major, minor] = version.split('.');
  return { type: /** @type {const} */ ('minor'), newVersion: `${major}.${Number(minor) + 1}.0` };
}

/**
 * Writes the versions and changelogs, and removes the changesets. The root package, which a git URL installs, follows
 * the core. The Helm chart, whose image runs the CLI, follows the CLI.
 * @param {Awaited<ReturnType<typeof planVersions>>} plan
 */
export async function applyVersions(plan) {
  const workspace = await getPackages(root);
  const changesets = [...plan.changesets, ...newRequirements(plan.releases)];
  // `planVersions` has rejected an invalid configuration.
  const { config } = await readConfig(root, workspace);
  await applyReleasePlan({ ...plan, changesets }, workspace, config);
  for (const source of packages.values()) writeRanges(source);
  updateLockfile();
  copyVersion('@raft/core', 'package.json', /(?<="version": ")[^"]+/);
  copyVersion('@raft/cli', 'deploy/helm/raft/Chart.yaml', /(?<=^(version|appVersion): ).+/gm);
}

/**
 * A changeset for each package that needs a new version of another, which may be the only reason for its release.
 * @param {Awaited<ReturnType<typeof getReleasePlan>>['releases']} releases
 */
export function newRequirements(releases) {
  const released = releases.filter(({ type }) => type !== 'none');
  return released.flatMap(({ name, type }) => {
    const ranges = rangesOf(name);
    const needed = released.filter((other) => /^workspace:[~^]$/.test(ranges[other.name] ?? ''));
    const summary = `Needs ${needed.map((other) => `\`${other.name}\` ${other.newVersion}`).join(', ')}.`;
    return needed.length === 0 ? [] : { id: `requirements-of-${name}`, summary, releases: [{ name, type }] };
  });
}

/** @param {string} name of a package @param {string} path @param {RegExp} place */
function copyVersion(name, path, place) {
  const file = join(root, path);
  writeFileSync(file, readFileSync(file, 'utf8').replace(place, String(packages.get(name)?.manifest.version)));
}

/**
 * Changesets raises a range to the newest version, although the old one still works. This restores each range, and turns
 * `workspace:^` into the version that it now stands for.
 * @param {import('./packages.mjs').Package} source
 */
function writeRanges({ path, manifest }) {
  const file = join(path, 'package.json');
  const ranges = rangesOf(manifest.name);
  const text = readFileSync(file, 'utf8').replace(/"(@raft\/[\w-]+)": "workspace:[>^][^"]*"/g, (line, name) =>
    name in ranges ? `"${name}": "workspace:${publishedRange(name, ranges[name] ?? '')}"` : line,
  );
  writeFileSync(file, text);
}

/** The lockfile repeats the ranges, and pnpm rejects one that differs. pnpm itself would need a registry to update it. */
function updateLockfile() {
  const file = join(root, 'pnpm-lock.yaml');
  const text = readFileSync(file, 'utf8').replace(
    /'(@raft\/[\w-]+)':(\s+specifier: )workspace:\^/g,
    (_, name, between) => `'${name}':${between}workspace:${publishedRange(name, 'workspace:^')}`,
  );
  writeFileSync(file, text);
}
