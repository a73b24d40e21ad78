import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packages } from './packages.mjs';
import { tarballFields } from './tarballs.mjs';

/** @typedef {import('./packages.mjs').Package} Package */

/** pnpm runs install scripts only for the packages that it is told. These are the ones that each dependency brings. */
const builds = {
  '@grpc/grpc-js': ['protobufjs'],
  etcd3: ['protobufjs'],
  'classic-level': ['classic-level'],
  lmdb: ['lmdb', 'msgpackr-extract'],
};

/** The named packages, with those of ours that must be installed beside them. @param {string[]} names such as `node` */
export function withPeers(names) {
  /** @type {(name: string) => Package[]} */
  const needed = (name) => {
    const source = packages.get(name) ?? packages.get(`@raft/${name}`);
    const known = [...packages.values()].map(({ folder }) => folder);
    if (source === undefined) throw new Error(`There is no package "${name}". Choose from: ${known.join(' ')}`);
    const { peerDependencies = {}, peerDependenciesMeta = {} } = source.manifest;
    const peers = Object.keys(peerDependencies).filter(
      (peer) => packages.has(peer) && !peerDependenciesMeta[peer]?.optional,
    );
    return [...peers.flatMap(needed), source];
  };
  return [...new Set(names.flatMap(needed))];
}

/** A project's package manager, and the packages of ours that it has. @param {string} project */
export function inspectProject(project) {
  const file = join(project, 'package.json');
  if (!existsSync(file))
    throw new Error(`${project} has no package.json. Run "npm init -y" there, or name another directory.`);
  let manifest;
  try {
    manifest = JSON.parse(readFileSync(file, 'utf8').replace(/^\uFEFF/, ''));
  } catch (cause) {
    throw new Error(`${file} cannot be read (${cause}). Correct it, and repeat the command.`);
  }
  /** @type {(name: string, lockfile: string) => boolean} */
  const uses = (name, lockfile) =>
    String(manifest?.packageManager).startsWith(`${name}@`) || existsSync(join(project, lockfile));
  const other = uses('yarn', 'yarn.lock') ? 'yarn' : 'npm';
  const installed = Object.keys({ ...manifest?.dependencies, ...manifest?.devDependencies }).filter((name) =>
    packages.has(name),
  );
  return { manager: uses('pnpm', 'pnpm-lock.yaml') ? 'pnpm' : other, installed };
}

/** The words of the install command before the tarballs. @param {string} manager @param {Package[]} sources */
export function installArguments(manager, sources) {
  if (manager !== 'pnpm') return [manager === 'npm' ? 'install' : 'add'];
  const used = sources.flatMap((source) => Object.keys(tarballFields(source).dependencies));
  const built = Object.entries(builds).flatMap(([name, names]) => (used.includes(name) ? names : []));
  return ['add', ...new Set(built.map((name) => `--allow-build=${name}`))];
}
