/**
 * Builds a copy of the checkout with each direct dependency at the lowest version that its range admits, and runs the
 * tests of the packages for which that is not the locked version.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { runStep } from '../../processes/command.mjs';
import { packages } from '../../scripts/lib/packages.mjs';
import { copyWorkingTree } from '../install/site.mjs';

/** The quick tests hardly use `pg`, `node-forge` and OpenTelemetry's API. */
const slowTests = [
  'storage-postgres/test/conformance.slow',
  'security/test/certificates.slow',
  'security/test/file-formats.slow',
  'node/test/service/telemetry.slow',
];

const read = (/** @type {string} */ folder) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

/**
 * Pins a package's dependencies in the copy, and returns those that differ from what is installed in the original.
 * @param {string} original
 * @param {string} copy
 */
function pinLowest(original, copy) {
  const manifest = read(copy);
  const lowered = [];
  for (const [name, range] of Object.entries({ ...manifest.peerDependencies, ...manifest.dependencies })) {
    // The version of a peer with the range `*` is checked where it is loaded.
    if (range === '*' || range.startsWith('workspace:')) continue;
    const lowest = /^[~^]?(\d+\.\d+\.\d+)$/.exec(range)?.[1];
    if (lowest === undefined) throw new Error(`${manifest.name}: cannot tell the lowest version of ${name}@${range}`);
    manifest[manifest.dependencies?.[name] === undefined ? 'devDependencies' : 'dependencies'][name] = lowest;
    if (read(join(original, 'node_modules', name)).version !== lowest) lowered.push(`${name}@${lowest}`);
  }
  writeFileSync(join(copy, 'package.json'), JSON.stringify(manifest, null, 2));
  return lowered;
}

/** @param {{ root: string }} context */
export async function run({ root }) {
  const scratch = mkdtempSync(join(tmpdir(), 'raft-lowest-'));
  const copy = join(scratch, 'checkout');
  const succeeds = async (/** @type {string[]} */ ...args) =>
    (await runStep({ file: process.execPath, args, cwd: copy, env: { RAFT_REQUIRE_SERVICES: '1' } })) === 0;
  try {
    copyWorkingTree(copy);
    for (const folder of [join(root, '.cache/services'), join(copy, '.cache')]) mkdirSync(folder, { recursive: true });
    symlinkSync(join(root, '.cache/services'), join(copy, '.cache/services'));
    const lowered = [...packages.values()]
      .map(({ path }) => ({ name: basename(path), versions: pinLowest(path, join(copy, 'packages', basename(path))) }))
      .filter(({ versions }) => versions.length > 0);
    const script = 'tooling/scripts/run.mjs';
    const isInstalled = await succeeds(script, 'pnpm', 'install', '--no-frozen-lockfile');
    const quick = isInstalled && (await succeeds(script, 'test', ...lowered.map(({ name }) => `packages/${name}/`)));
    const slow = isInstalled && (await succeeds('node_modules/vitest/vitest.mjs', 'run', ...slowTests));
    const versions = Object.fromEntries(lowered.map(({ name, versions }) => [name, versions.join(' ')]));
    return { passed: quick && slow, quick, slow, ...versions };
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
