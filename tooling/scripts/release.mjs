/** `npm run release`: turns the changesets into versions and changelogs, and publishes what the registry lacks. */
import { execFileSync } from 'node:child_process';
import { readArguments, rejectArguments } from './lib/arguments.mjs';
import { build } from './lib/build.mjs';
import { packages, requireBuilt } from './lib/packages.mjs';
import { inPublishingOrder, isPublished, publish, registryOf } from './lib/publishing.mjs';
import { applyVersions, planVersions } from './lib/versions.mjs';
import { root } from './lib/workspace.mjs';

const usage = 'usage: npm run release -- [--dry-run] [--scope @NAME]';
const { values } = readArguments(usage, {
  options: { 'dry-run': { type: 'boolean', default: false }, scope: { type: 'string', default: '@raft' } },
});
const { scope } = values;
if (!/^@[a-z0-9][a-z0-9._-]*$/.test(scope)) rejectArguments(`--scope must be like @acme, not "${scope}"`, usage);

try {
  await release();
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}

async function release() {
  const plan = await planVersions();
  process.stdout.write(`registry: ${await registryOf(scope)}\n`);
  const missing = [];
  for (const source of inPublishingOrder()) {
    const name = `${scope}/${source.folder}`;
    const { version } = source.manifest;
    if (!(await isPublished(name, version))) {
      missing.push(source);
      process.stdout.write(`to publish: ${name}@${version}\n`);
    } else if (plan.releases.some((next) => next.name === source.manifest.name && next.type !== 'none')) {
      throw new Error(`${name}@${version} is published already. Merge the commit of that release first.`);
    }
  }
  if (values['dry-run']) return;

  requireCommittedSources();
  // What is published is compiled from these sources, whatever the cache holds.
  await build(['--force']);
  for (const source of missing) requireBuilt(source);
  await applyVersions(plan);
  for (const source of missing) await publish(source, scope);
  const next = plan.changesets.length > 0 ? ' Commit the versions and changelogs, then run: npx changeset tag' : '';
  process.stdout.write(`Published ${missing.length} of ${packages.size} packages.${next}\n`);
}

/** The files that a release writes may differ, so that an interrupted one can be repeated. */
function requireCommittedSources() {
  const written = [':!.changeset', ':!*CHANGELOG.md', ':!*package.json', ':!pnpm-lock.yaml', ':!*Chart.yaml'];
  const changes = execFileSync('git', ['status', '--porcelain', '--', ...written], { cwd: root, encoding: 'utf8' });
  if (changes !== '') throw new Error(`${changes}Nothing was released. Commit or stash these changes first.`);
}
