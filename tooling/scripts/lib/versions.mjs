import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import applyReleasePlan from '@changesets/apply-release-plan';
import { read as readConfig } from '@changesets/config';
import getReleasePlan from '@changesets/get-release-plan';
import { getPackages } from '@manypkg/get-packages';
import { root } from './workspace.mjs';

/**
 * The next version of each package. Changesets makes it a major one when a peer leaves its range, as every 0.x minor version
 * of the core does. Below 1.0.0 a minor version says the same, so a package gets there only by a changeset of its own.
 */
export async function planVersions() {
  const plan = await getReleasePlan(root);
  const requested = plan.changesets.flatMap(({ releases }) => releases);
  for (const release of plan.releases) {
    const [major, minor] = release.oldVersion.split('.').map(Number);
    const isRequested = requested.some(({ name, type }) => name === release.name && type === 'major');
    if (release.type === 'major' && major === 0 && !isRequested) {
      Object.assign(release, { type: 'minor', newVersion: `0.${Number(minor) + 1}.0` });
    }
  }
  return plan;
}

/**
 * Writes the versions and changelogs, and removes the changesets. The root package, which a git URL installs, follows the core.
 * @param {Awaited<ReturnType<typeof planVersions>>} plan
 */
export async function applyVersions(plan) {
  const workspace = await getPackages(root);
  await applyReleasePlan(plan, workspace, await readConfig(root, workspace));
  const core = plan.releases.find(({ name }) => name === '@raft/core');
  if (core === undefined) return;
  const file = join(root, 'package.json');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/(?<="version": ")[^"]+/, core.newVersion));
}
