import { join } from 'node:path';
import { root } from '../../scripts/lib/workspace.mjs';

/** @typedef {import('./project.mjs').Project} Project */
/** @typedef {import('../../scripts/lib/packages.mjs').Package} Package */

const resolutions = { node16: 'node16', bundler: 'preserve' };

/** They import an optional library. `npm run verify -- service nest` installs those, and checks them. */
export const needLibraries = ['@raft/nestjs', '@raft/adapters/express-session'];

/**
 * The import names of a package's modules, without `needLibraries`.
 * @param {Package} source
 */
export function entryPoints({ manifest }) {
  return Object.entries(manifest.publishConfig.exports)
    .filter(([, target]) => typeof target === 'object')
    .map(([entry]) => `${manifest.name}${entry.slice(1)}`)
    .filter((name) => !needLibraries.includes(name));
}

/**
 * Imports each entry point, and type-checks them and `files` with `skipLibCheck: false` under each module resolution.
 * @param {Project} project It has `@types/node`.
 * @param {string[]} entries
 * @param {string[]} [files]
 */
export async function checkImportsAndTypes(project, entries, files = []) {
  const source = entries.map((entry, i) => `export * as entry${i} from '${entry}';\n`).join('');
  project.writeProgram('entries.mjs', source);
  project.writeProgram('typed-entries.mts', source);
  await project.run('node entries.mjs');
  for (const [moduleResolution, module] of Object.entries(resolutions)) {
    const strict = { strict: true, skipLibCheck: false, noEmit: true };
    const compilerOptions = { ...strict, target: 'es2025', types: ['node'], module, moduleResolution };
    const config = `tsconfig.${moduleResolution}.json`;
    project.write(config, JSON.stringify({ compilerOptions, files: ['typed-entries.mts', ...files] }));
    await project.run(`node "${join(root, 'node_modules/typescript-native/bin/tsc')}" -p ${config}`);
  }
}
