import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from './files.mjs';
import { root } from './workspace.mjs';

/** @param {string} folder */
const inFolder = (folder) => readdirSync(join(root, folder)).map((name) => `${folder}/${name}`);

/** The members of the workspace that have tests, relative to its root. */
export const testedFolders = [...inFolder('packages'), ...inFolder('apps'), 'tooling'].filter((folder) =>
  existsSync(join(root, folder, 'vitest.config.ts')),
);

/** The quick and the slow ones, relative to the root. */
export const testFiles = testedFolders.flatMap((folder) =>
  filesIn(join(root, folder, 'test'), /\.test\.ts$/).map((name) => `${folder}/test/${name.replaceAll('\\', '/')}`),
);
