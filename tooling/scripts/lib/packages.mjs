import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { copyDeclarations, withoutSourceMap } from './declarations.mjs';
import { shippedPage } from './shipped-pages.mjs';
import { root } from './workspace.mjs';

/** @typedef {Record<string, string>} Ranges */
/**
 * @typedef {object} Manifest
 * @property {string} name
 * @property {string} version
 * @property {string[]} files
 * @property {{ access: string, exports: Record<string, string | { default: string }> }} publishConfig
 * @property {Ranges} [bin]
 * @property {Ranges} [dependencies]
 * @property {Ranges} [peerDependencies]
 * @property {Record<string, { optional: boolean }>} [peerDependenciesMeta]
 */
/** @typedef {{ folder: string, path: string, manifest: Manifest }} Package */

/** The packages that users install, by name. @type {ReadonlyMap<string, Package>} */
export const packages = new Map(
  readdirSync(join(root, 'packages'))
    .map((folder) => ({ folder, path: join(root, 'packages', folder) }))
    .filter(({ path }) => existsSync(join(path, 'package.json')))
    .map(({ folder, path }) => {
      /** @type {Manifest} */
      const manifest = JSON.parse(readFileSync(join(path, 'package.json'), 'utf8'));
      return [manifest.name, { folder, path, manifest }];
    }),
);

/** The fields of a manifest that mean the same wherever the package is installed. */
const kept = ['name', 'version', 'description', 'license', 'type', 'engines', 'sideEffects', 'types'];

/**
 * Copies the files that a built package ships. The copy's manifest has no dependencies except those in `fields`.
 * @param {Package} source
 * @param {string} destination
 * @param {object} [fields]
 */
export function copyPackage(source, destination, fields = {}) {
  requireBuilt(source);
  const { path, manifest } = source;
  mkdirSync(destination, { recursive: true });
  for (const name of [...manifest.files, 'README.md'].flatMap((entry) => filesOf(path, entry))) {
    if (/(?:tsbuildinfo|\.map|\.d\.c?ts|\.test\.[^/\\]*)$/.test(name)) continue;
    const [from, to] = [join(path, name), join(destination, name)];
    mkdirSync(dirname(to), { recursive: true });
    writeFileSync(to, shippedContent(source, from), { mode: statSync(from).mode });
  }
  const targets = Object.values(manifest.publishConfig.exports);
  copyDeclarations(
    path,
    targets.flatMap((target) => (typeof target === 'string' ? [] : target.default)),
    destination,
  );
  cpSync(join(root, 'LICENSE'), join(destination, 'LICENSE'));
  const common = Object.fromEntries(Object.entries(manifest).filter(([field]) => kept.includes(field)));
  const copy = { ...common, exports: manifest.publishConfig.exports, ...fields };
  writeFileSync(join(destination, 'package.json'), `${JSON.stringify(copy, null, 2)}\n`);
}

/** @param {Package} source @param {string} file */
function shippedContent({ folder, path }, file) {
  if (file.endsWith('.js')) return withoutSourceMap(readFileSync(file, 'utf8'));
  if (file.endsWith('.md') && dirname(file) === path) return shippedPage(folder, readFileSync(file, 'utf8'));
  return readFileSync(file);
}

/** Throws unless each file that the manifest names exists. @param {Package} source */
export function requireBuilt({ path, manifest }) {
  const exported = Object.values(manifest.publishConfig.exports).flatMap((target) =>
    typeof target === 'string' ? target : Object.values(target),
  );
  // The first release of a package writes its changelog.
  const listed = manifest.files.filter((entry) => !entry.startsWith('!') && entry !== 'CHANGELOG.md');
  const named = [...exported, ...Object.values(manifest.bin ?? {}), ...listed];
  const missing = named.find((name) => !existsSync(join(path, name)));
  if (missing !== undefined) throw new Error(`${manifest.name} lacks ${missing}. Run: npm run build -- --force`);
}

/** The files at or below an entry of `files`. @param {string} path @param {string} entry @returns {string[]} */
function filesOf(path, entry) {
  if (!existsSync(join(path, entry))) return [];
  if (statSync(join(path, entry)).isFile()) return [entry];
  return readdirSync(join(path, entry)).flatMap((name) => filesOf(path, join(entry, name)));
}

/**
 * A range as users get it. One for a package of ours names the lowest version that works, and has no upper limit, because
 * no release removes anything public. `workspace:^` asks for that package as it is in this checkout, or later.
 * `workspace:~` admits only its patches, and is never the range of a peer: npm could not update past it.
 * @param {string} name
 * @param {string} range
 */
export function publishedRange(name, range) {
  const version = packages.get(name)?.manifest.version;
  if (range === 'workspace:~') return `~${version}`;
  return range === 'workspace:^' ? `>=${version}` : range.replace('workspace:', '');
}

/**
 * The file that an import such as `@raft/core/storage` names, as a path below `packages/`.
 * @param {string} specifier
 * @returns {string | undefined} Undefined when no package exports it.
 */
export function exportedFile(specifier) {
  const [scope, name, ...subpath] = specifier.split('/');
  const found = packages.get(`${scope}/${name}`);
  const target = found?.manifest.publishConfig.exports[['.', ...subpath].join('/')];
  if (found === undefined || target === undefined) return undefined;
  return `${found.folder}/${(typeof target === 'string' ? target : target.default).slice('./'.length)}`;
}
