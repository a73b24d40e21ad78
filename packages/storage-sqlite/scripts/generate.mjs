/**
 * Bundles the worker thread's program: src/thread/worker.ts, with what it imports from this package and from
 * the core's `storage/`, becomes src/generated/worker-script.ts.
 */
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';

/** @param {string} path */
const inPackage = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));

/** The only thing that the worker uses of the main modules of base and core is `RaftError`. */
const plainErrors = {
  name: 'plain-errors',
  /** @param {string} name */
  resolveId: (name) =>
    /^@raft\/(base|core)$|\/contracts\/errors\.js$/.test(name) ? inPackage('src/thread/plain-raft-error.ts') : null,
};

export async function generate() {
  const { output } = await build({
    input: inPackage('src/thread/worker.ts'),
    cwd: inPackage(''),
    platform: 'node',
    resolve: { conditionNames: ['@raft/source', 'default'] },
    plugins: [plainErrors],
    // Helpers that the worker does not use import other error classes.
    shimMissingExports: true,
    treeshake: { moduleSideEffects: false },
    experimental: { attachDebugInfo: 'none' },
    write: false,
    output: { format: 'cjs', comments: false },
  });
  const script = output[0].code.trim().replace(/^\s+/gm, '');
  return {
    'packages/storage-sqlite/src/generated/worker-script.ts': [
      '// Generated from src/thread/worker.ts by scripts/generate.mjs. Do not edit.',
      `export const workerScript: string = ${JSON.stringify(script)};`,
      '',
    ].join('\n'),
  };
}
