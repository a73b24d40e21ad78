/**
 * A package manager gives each of our packages the core and the map that it asks for, if need be as a second copy. But an
 * application passes nodes and clients from one package to another, so those that it names must ask for the same minor version.
 */
import { RaftError } from '../contracts/errors.js';
import { enclosingManifest, installedManifest, type Manifest } from './manifests.js';

const core = '@raft/core';
/** A release under another scope rewrites whole names only. */
const scope = core.slice(0, -'core'.length);

let hasPassed = false;

/**
 * Checks the application's packages, once per process.
 * @throws {RaftError} `RAFT_UNSUPPORTED_VERSION`, with the packages to update
 */
export function checkPackageVersions(): void {
  if (hasPassed) return;
  // Under a test runner, a framework or a process manager, the entry file is theirs.
  checkProject([globalThis.process?.argv[1] ?? '.', '.']);
  hasPassed = true;
}

/** Checks the first project around these paths that uses our packages. */
export function checkProject(paths: readonly string[]): void {
  const named = paths.map(packagesOfProject).find(({ length }) => length > 0) ?? [];
  const conflicts = [core, '@raft/kv'].flatMap((shared) => conflictsOver(shared, named));
  const [first] = conflicts;
  if (first === undefined) return;
  const outdated = [...new Set(conflicts.map(({ older }) => older.name))];
  const { older, newer } = first;
  throw new RaftError(
    'RAFT_UNSUPPORTED_VERSION',
    `${older.name} ${older.version} is too old for ${newer.name} ${newer.version}. Update ${outdated.join(' and ')}, for example with: npm install ${outdated.map((name) => `${name}@latest`).join(' ')}`,
    { details: { packages: outdated } },
  );
}

function packagesOfProject(path: string): Manifest[] {
  const project = enclosingManifest(path);
  if (project === undefined) return [];
  const names = Object.keys({ ...project.manifest.dependencies, ...project.manifest.devDependencies });
  // The command is a program of its own, and works with members of any version.
  const ours = names.filter((name) => name.startsWith(scope) && name !== '@raft/cli');
  return ours.flatMap((name) => installedManifest(name, project.file) ?? []);
}

/** Each package that is bound to a lower minor version of `shared` than another one needs. */
function conflictsOver(shared: string, named: readonly Manifest[]): { older: Manifest; newer: Manifest }[] {
  const needs = named.flatMap((manifest) => {
    const ranges = { ...manifest.peerDependencies, ...manifest.dependencies, [manifest.name]: `~${manifest.version}` };
    const [, operator, minor] = /^(~|>=)(\d+\.\d+)/.exec(ranges[shared] ?? '') ?? [];
    return minor === undefined ? [] : { manifest, minor, isBound: operator === '~' };
  });
  return needs.flatMap(({ manifest, minor, isBound }) => {
    const newer = needs.find((other) => other.minor.localeCompare(minor, 'en', { numeric: true }) > 0);
    return isBound && newer ? { older: manifest, newer: newer.manifest } : [];
  });
}
