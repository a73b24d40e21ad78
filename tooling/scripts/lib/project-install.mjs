import { npmWorkspaceFolders, packageManagerOf, readManifest } from './package-manager.mjs';
import { packages } from './packages.mjs';
import { forTarball, tarballFields } from './tarballs.mjs';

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
    const { peerDependencies, peerDependenciesMeta } = forTarball(source.manifest);
    const peers = Object.keys(peerDependencies).filter(
      (peer) => packages.has(peer) && !peerDependenciesMeta[peer]?.optional,
    );
    return [...peers.flatMap(needed), source];
  };
  return [...new Set(names.flatMap(needed))];
}

/** A project's package manager, and the packages of ours that it has. @param {string} project */
export function inspectProject(project) {
  const manifest = readManifest(project);
  if (manifest === undefined)
    throw new Error(`${project} has no package.json. Run "npm init -y" there, or name another directory.`);
  const installed = Object.keys({ ...manifest?.dependencies, ...manifest?.devDependencies }).filter((name) =>
    packages.has(name),
  );
  return { manager: packageManagerOf(project), installed };
}

/**
 * npm does not unpack a second tarball of a package in one workspace, and asks a registry for the packages inside it.
 * @param {string} project
 * @param {Package[]} sources
 */
export function rejectSecondTarball(project, sources) {
  const bundling = sources.filter((source) => tarballFields(source).bundleDependencies.length > 0);
  for (const other of npmWorkspaceFolders(project).filter((folder) => folder !== project)) {
    const { dependencies, devDependencies } = readManifest(other) ?? {};
    const repeated = bundling.find(({ manifest }) => manifest.name in { ...dependencies, ...devDependencies });
    if (repeated === undefined) continue;
    throw new Error(
      `Nothing was installed: ${other} has ${repeated.manifest.name} already, and for a second tarball npm asks a registry for @raft names that are not ours. Keep the @raft packages in one package.json of the workspace: every member can import those of the root.`,
    );
  }
}

/** The words of the install command before the tarballs. @param {string} manager @param {Package[]} sources */
export function installArguments(manager, sources) {
  const declined = { yarn: 'Yarn', bun: 'Bun' }[manager];
  if (declined && sources.some((source) => tarballFields(source).bundleDependencies.length > 0)) {
    throw new Error(
      `Nothing was installed: this project uses ${declined}, which asks a registry even for the packages inside a tarball, and the @raft names there are not ours. Use npm or pnpm, or publish to a registry of your own: see docs/guides/install.md#from-your-own-registry`,
    );
  }
  if (manager !== 'pnpm') return [manager === 'npm' ? 'install' : 'add'];
  const used = sources.flatMap((source) => Object.keys(tarballFields(source).dependencies));
  const built = Object.entries(builds).flatMap(([name, names]) => (used.includes(name) ? names : []));
  return ['add', ...new Set(built.map((name) => `--allow-build=${name}`))];
}
