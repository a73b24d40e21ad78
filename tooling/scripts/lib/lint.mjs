import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { runStep } from '../../processes/command.mjs';
import { localTool } from './local-tools.mjs';

const require = createRequire(import.meta.url);

/**
 * Runs Biome and markdownlint. The second runs even if the first fails, so that one call shows every finding.
 * @param {string[]} biomeArgs
 * @param {string[]} markdownlintArgs
 * @returns {Promise<number>} the exit code
 */
export async function lint(biomeArgs, markdownlintArgs) {
  const ofSources = await runStep(localTool('@biomejs/biome/bin/biome', ['check', ...biomeArgs]));
  const ofPages = await runStep(markdownlint(markdownlintArgs));
  return ofSources || ofPages;
}

/**
 * It is a dependency of the tooling, because an install from a git URL would fetch one of the root.
 * @param {string[]} args
 * @returns {import('../../processes/command.mjs').Command}
 */
export function markdownlint(args) {
  const program = join(dirname(require.resolve('markdownlint-cli2')), 'markdownlint-cli2-bin.mjs');
  return { file: process.execPath, args: [program, ...args] };
}
