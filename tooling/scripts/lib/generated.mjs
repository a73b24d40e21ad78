/**
 * The files that the build generates. A generator is a module whose `generate()` returns the text of each file by its path
 * in the workspace. It runs only if an input has changed or an output is missing.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { filesIn, fingerprintOf } from './fingerprint.mjs';
import { root } from './workspace.mjs';

/** Paths of generators, each with the files and folders that it reads. @typedef {Record<string, string[]>} Generators */

/** @param {string[]} names */
const sourcesOf = (...names) => names.map((name) => `packages/${name}/src`);

/** Sources that the compiler needs. @type {Generators} */
export const sourceGenerators = {
  'packages/wire/scripts/generate.mjs': ['packages/wire/raft.proto'],
  'packages/storage-sqlite/scripts/generate.mjs': sourcesOf('storage-sqlite', 'core'),
  'apps/dashboard/scripts/generate.mjs': [
    'apps/dashboard/src',
    ...sourcesOf('admin-http', 'coordination', 'kv', 'security', 'core'),
  ],
};

/** Files that are made from the built packages. @type {Generators} */
export const referenceGenerators = {
  'packages/config/scripts/generate.mjs': ['docs/reference/configuration.md', ...sourcesOf('config', 'core')],
  'tooling/scripts/lib/embedded-list.mjs': ['tooling/scripts/lib/embedded.mjs'],
};

/** @param {Generators} generators */
export async function generateChanged(generators, { force = false } = {}) {
  await Promise.all(Object.entries(generators).map(([script, inputs]) => run(script, inputs, force)));
}

/** @param {string} script @param {string[]} inputs @param {boolean} force */
async function run(script, inputs, force) {
  const stampFile = join(root, '.cache', 'generated', script.replaceAll('/', '-').replace(/mjs$/, 'txt'));
  const [stamp, ...outputs] = read(stampFile)?.split('\n') ?? [];
  const fromInputs = fingerprintOf([script, 'pnpm-lock.yaml', ...inputs].flatMap(filesOf));
  // The outputs are part of the stamp, so that one is made anew after it was edited or deleted.
  const stampOf = (/** @type {string[]} */ paths) => fromInputs + fingerprintOf(paths.map((path) => join(root, path)));
  if (!force && stamp === stampOf(outputs)) return;

  /** @type {{ generate(): Promise<Record<string, string>> | Record<string, string> }} */
  const { generate } = await import(pathToFileURL(join(root, script)).href);
  const files = await generate();
  for (const [path, text] of Object.entries(files)) write(join(root, path), text);
  write(stampFile, [stampOf(Object.keys(files)), ...Object.keys(files)].join('\n'));
}

/** @param {string} input A file, or a folder whose name ends in `src`. */
function filesOf(input) {
  const path = join(root, input);
  if (!input.endsWith('/src')) return [path];
  return filesIn(path, /^(?!generated[\\/]).*\.(tsx?|css|html)$/).map((name) => join(path, name));
}

/** @param {string} file */
function read(file) {
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

/** An unchanged file keeps its date, so that the compiler skips its package. @param {string} file @param {string} text */
function write(file, text) {
  if (read(file) === text) return;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
