/**
 * Bundles the worker thread's program: src/thread/worker.ts, with what it imports from this package and from
 * `@raft/core/storage`, becomes src/generated/worker-script.ts.
 *
 *   node packages/storage-sqlite/scripts/generate.mjs
 */
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { argv } from 'node:process';
import { fileURLToPath, pathToFileURL } from 'node:url';

/** @param {string} path */
const inPackage = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));

/** The only thing that the worker uses of core's main module is `RaftError`. */
const plainErrors = {
  name: 'plain-errors',
  /** @param {string} name */
  resolveId: (name) =>
    name === '@raft/core' || name.endsWith('/contracts/errors.js') ? inPackage('src/thread/plain-raft-error.ts') : null,
};

export async function generate() {
  // vitest brings vite along, and vite rolldown.
  const vite = createRequire(createRequire(import.meta.url).resolve('vitest/package.json')).resolve('vite');
  const { build } = await import(pathToFileURL(createRequire(vite).resolve('rolldown')).href);
  const { output } = await build({
    input: inPackage('src/thread/worker.ts'),
    cwd: inPackage(''),
    platform: 'node',
    resolve: { conditionNames: ['@raft/source', 'default'] },
    plugins: [plainErrors],
    treeshake: { moduleSideEffects: false },
    experimental: { attachDebugInfo: 'none' },
    write: false,
    output: { format: 'cjs', comments: false },
  });
  // A line of text for each line of code, so that changes can be read and merged.
  const lines = output[0].code.trim().split('\n');
  return [
    '// Made of src/thread/worker.ts by scripts/generate.mjs.',
    'export const workerScript: string = [',
    ...lines.map((/** @type {string} */ line) => `  ${JSON.stringify(line.trimStart())},`),
    "].join('\\n');",
    '',
  ].join('\n');
}

if (import.meta.url === pathToFileURL(argv[1] ?? '').href) {
  writeFileSync(inPackage('src/generated/worker-script.ts'), await generate());
}
