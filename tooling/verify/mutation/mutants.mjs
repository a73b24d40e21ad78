import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { outputOf } from '../../processes/command.mjs';

/**
 * @typedef {Record<'start' | 'end', { line: number, column: number }>} Location
 * @typedef {Record<'id' | 'fileName' | 'mutatorName' | 'replacement', string> & { location: Location }} StrykerMutant
 * @typedef {Record<'id' | 'file' | 'key' | 'rank' | 'what', string> & { neighbours: string[] }} Mutant
 *   `key` stays the same for as long as the file does. `neighbours` are the ids of all mutants of the file.
 */
const instrumenter = '@stryker-mutator/instrumenter';
const hashOf = (/** @type {string} */ text) => createHash('sha256').update(text).digest('hex').slice(0, 16);
const header = 'stryCov_9fa48 = globalThis.coverMutants; stryMutAct_9fa48 = (id) => id === globalThis.activeMutant;';

/**
 * The sources with a switch for each mutant, and the mutants in a seeded order, without those that empty a message.
 * @param {string[]} paths @param {string} cache @param {string} seed
 */
export async function instrument(paths, cache, seed) {
  const install = ['install', '--prefix', cache, '--ignore-scripts', `${instrumenter}@10.3.0`];
  if (!existsSync(`${cache}/node_modules/${instrumenter}`)) await outputOf('npm', install);
  const { Instrumenter } = await import(pathToFileURL(createRequire(`${cache}/`).resolve(instrumenter)).href);
  const inputs = paths.map((name) => ({ name, content: readFileSync(name, 'utf8'), mutate: true }));
  const stryker = new Instrumenter({ debug() {}, info() {}, isDebugEnabled: () => false });
  /** @type {{ files: { name: string, content: string }[], mutants: StrykerMutant[] }} */
  const { files, mutants } = await stryker.instrument(inputs, { plugins: null, excludedMutations: [], ignorers: [] });
  const described = inputs.flatMap(({ name: file, content }) => {
    const own = mutants.filter(({ fileName }) => fileName === file);
    const [lines, hash, neighbours] = [content.split('\n'), hashOf(content), own.map(({ id }) => id)];
    return own.flatMap(({ id, mutatorName, replacement, location: { start, end } }, i) => {
      const original = String(lines[start.line]).slice(start.column, end.line === start.line ? end.column : undefined);
      if (mutatorName === 'StringLiteral' && original.includes(' ')) return [];
      const what = `${start.line + 1} ${original.slice(0, 70)} → ${replacement.replace(/\s+/g, ' ').slice(0, 70)}`;
      return { id, file, key: `${hash}/${i}`, rank: hashOf(`${seed}${hash}/${i}`), what, neighbours };
    });
  });
  const code = new Map(
    files.map(({ name, content }) => [name, content.includes('stryCov_') ? header + content : content]),
  );
  return { code, mutants: described.sort((a, b) => (a.rank < b.rank ? -1 : 1)) };
}
