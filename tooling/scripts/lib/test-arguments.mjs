import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { testedFolders } from './test-files.mjs';
import { root } from './workspace.mjs';

/**
 * Turns pnpm's `--filter NAME` into Vitest's `--project`: after the name of a script, pnpm passes that flag on.
 * @param {readonly string[]} args
 * @returns {string[]}
 */
export function withProjects(args) {
  const words = args.flatMap((word) => /^(--filter)=(.*)$/s.exec(word)?.slice(1) ?? word);
  const isFlag = (/** @type {string | undefined} */ word) => word === '--filter' || word === '-F';
  return words.flatMap((word, i) => {
    if (isFlag(word)) return ['--project', projectOf(words[i + 1] ?? '')];
    return isFlag(words[i - 1]) ? [] : word;
  });
}

/** @param {string} given the name of a package, with or without its scope, or its folder */
function projectOf(given) {
  /** @type {string[]} */
  const names = testedFolders.map(
    (folder) => JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8')).name,
  );
  const name = names.find((one) => basename(one) === basename(given));
  if (name !== undefined) return name;
  throw new Error(`--filter needs the name of one package, not '${given}'. These have tests: ${names.join(', ')}`);
}
