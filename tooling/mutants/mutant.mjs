import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { transformSync } from 'rolldown/utils';

/**
 * `seeds`: how many may be needed, when more than usual. `plan`: the faults and settings that the bug needs, when they
 * rarely meet in the swarm; `only` stands for `plan.only`. `test`: the file below `packages/core/test` that kills it, for a bug
 * that no run of the simulator shows.
 *
 * @typedef {import('../../packages/testing/dist/simulator/plan.js').PlanOverrides} PlanChanges
 * @typedef {{ file: string, find: string, replace: string }} Patch
 * @typedef {Patch & { name: string, fast?: boolean, seeds?: number, only?: string[], plan?: PlanChanges, also?: Patch[],
 *   test?: string }} Mutant
 */

/**
 * The mutant's source files, by their paths below `packages/core/src`. Null when a patch no longer fits: the text to be
 * replaced must occur exactly once.
 * @param {string} root
 * @param {Mutant} mutant
 * @returns {Map<string, string> | null}
 */
export function patchedSources(root, mutant) {
  /** @type {Map<string, string>} */
  const changed = new Map();
  for (const { file, find, replace } of [mutant, ...(mutant.also ?? [])]) {
    const source = changed.get(file) ?? readFileSync(join(root, 'packages', 'core', 'src', file), 'utf8');
    const parts = source.split(find);
    if (parts.length !== 2) return null;
    changed.set(file, parts.join(replace));
  }
  return changed;
}

/**
 * Compiles a copy of the engine in which the mutant's files are changed. Null when a patch no longer fits.
 * @param {string} root
 * @param {Mutant} mutant
 * @returns {{ url: string, remove(): void } | null}
 */
export function build(root, mutant) {
  const changed = patchedSources(root, mutant);
  if (changed === null) return null;
  // An invariant would stop the node before the simulator can see what the bug does.
  changed.set('util/invariant.ts', 'export function invariant() {}');
  const core = join(root, 'packages', 'core');
  const folder = mkdtempSync(join(tmpdir(), 'mutant-'));
  const remove = () => rmSync(folder, { recursive: true, force: true });
  cpSync(join(core, 'package.json'), join(folder, 'package.json'));
  symlinkSync(join(core, 'node_modules'), join(folder, 'node_modules'), 'junction');
  for (const name of readdirSync(join(core, 'src'), { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('.ts')) continue;
    const source = changed.get(name.replaceAll(sep, '/')) ?? readFileSync(join(core, 'src', name), 'utf8');
    const file = join(folder, 'dist', name.replace(/\.ts$/, '.js'));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, transformSync('module.ts', source).code);
  }
  return { url: pathToFileURL(join(folder, 'dist', 'index.js')).href, remove };
}
