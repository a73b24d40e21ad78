/**
 * The files that the build generates. A generator is a module whose `generate()` returns the text of each file by its path
 * in the workspace. `turbo.json` must list what it reads and writes.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from './workspace.mjs';

/** By package, the generator of sources that the compiler needs. @type {Record<string, string>} */
export const beforeCompiling = {
  '@raft/wire': 'packages/wire/scripts/generate.mjs',
  '@raft/storage-sqlite': 'packages/storage-sqlite/scripts/generate.mjs',
  '@raft/admin-http': 'apps/dashboard/scripts/generate.mjs',
};

/** By package, the generator that imports the built package. @type {Record<string, string>} */
export const afterCompiling = { '@raft/config': 'packages/config/scripts/generate.mjs' };

/** @param {string | undefined} script */
export async function runGenerator(script) {
  if (script === undefined) return;
  /** @type {{ generate(): Promise<Record<string, string>> | Record<string, string> }} */
  const { generate } = await import(pathToFileURL(join(root, script)).href);
  for (const [path, text] of Object.entries(await generate())) write(join(root, path), text);
}

/** An unchanged file keeps its date, so that watchers and editors ignore it. @param {string} file @param {string} text */
function write(file, text) {
  if (existsSync(file) && readFileSync(file, 'utf8') === text) return;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
