import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { outputOf } from '../../processes/command.mjs';
import { copyPackage, packages } from './packages.mjs';

/** @typedef {import('./packages.mjs').Package} Package */

/**
 * Writes a tarball of each of these built packages.
 * @param {string} destination An absolute path.
 * @returns {Promise<string[]>} The names of the files.
 */
export async function writeTarballs(destination, sources = [...packages.values()]) {
  mkdirSync(destination, { recursive: true });
  const staging = mkdtempSync(join(tmpdir(), 'raft-pack-'));
  try {
    for (const source of sources) {
      const folder = join(staging, source.folder);
      copyPackage(source, folder, tarballFields(source));
      for (const inner of bundledIn(source)) copyPackage(inner, join(folder, 'node_modules', inner.manifest.name));
    }
    const folders = sources.map(({ folder }) => `./${folder}`);
    const env = { npm_config_pack_destination: destination };
    await outputOf('npm', ['pack', '--loglevel=error', ...folders], { env, cwd: staging });
    return sources.map(tarballName);
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
}

/** @param {Package} source */
export function tarballName({ folder, manifest }) {
  return `raft-${folder}-${manifest.version}.tgz`;
}

/**
 * A manifest in which base, the core and the map are peers, so that a project has one tarball of each, and not a copy inside every other.
 * The command keeps its own map, because it is installed with base and the core alone.
 * @param {Package['manifest']} manifest
 */
export function forTarball({ name, dependencies = {}, peerDependencies = {}, peerDependenciesMeta = {} }) {
  const shared = ['@raft/base', '@raft/core', ...(name === '@raft/cli' ? [] : ['@raft/kv'])];
  const part = (/** @type {boolean} */ isShared) =>
    Object.fromEntries(Object.entries(dependencies).filter(([one]) => shared.includes(one) === isShared));
  return { dependencies: part(false), peerDependencies: { ...part(true), ...peerDependencies }, peerDependenciesMeta };
}

/**
 * The dependency fields of a tarball. No registry has our packages, so nothing here may make a package manager look for one:
 *
 * - Those that it depends on are inside the tarball, and their own dependencies become its dependencies.
 * - Its peers among them are named in `peerDependenciesMeta` alone, as optional, which is enough for pnpm to link them. With a
 *   range, even `*`, npm looks up a missing peer. And it removes an installed one that is outside the range.
 * @param {Package} source
 */
export function tarballFields(source) {
  const bundled = bundledIn(source).map(({ manifest }) => manifest);
  const manifests = [source.manifest, ...bundled].map(forTarball);
  const dependencies = Object.fromEntries(
    manifests
      .flatMap((manifest) => Object.entries(manifest.dependencies))
      .map(([name, range]) => [name, packages.get(name)?.manifest.version ?? range]),
  );
  const peers = manifests
    .flatMap(({ peerDependencies, peerDependenciesMeta }) =>
      Object.entries(peerDependencies).map(([name, range]) => {
        const optional = packages.has(name) || peerDependenciesMeta[name]?.optional === true;
        return { name, range, optional };
      }),
    )
    .filter(({ name }) => !(name in dependencies));
  return {
    bin: source.manifest.bin,
    dependencies,
    bundleDependencies: bundled.map(({ name }) => name),
    peerDependencies: Object.fromEntries(
      peers.filter(({ name }) => !packages.has(name)).map(({ name, range }) => [name, range]),
    ),
    peerDependenciesMeta: Object.fromEntries(
      peers.filter(({ optional }) => optional).map(({ name }) => [name, { optional: true }]),
    ),
  };
}

/**
 * The packages of ours that a package depends on, directly or not.
 * @param {Package} source
 * @returns {Package[]}
 */
function bundledIn({ manifest }) {
  const direct = Object.keys(forTarball(manifest).dependencies).flatMap((name) => packages.get(name) ?? []);
  return [...new Set(direct.flatMap((inner) => [inner, ...bundledIn(inner)]))];
}
