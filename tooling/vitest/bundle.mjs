import { existsSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, extname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

/**
 * The part of vite that is used; vitest brings it along.
 * @typedef {{ build(config: object): Promise<unknown> }} Vite
 */

/**
 * A program for plain Node.
 * @typedef {{ readonly file: string, readonly remove: () => void }} Bundle
 */

/** @param {string} file @returns {string} */
function packageOf(file) {
  const directory = dirname(file);
  return existsSync(join(directory, 'package.json')) ? directory : packageOf(directory);
}

/**
 * Compiles a program together with the sources of the workspace's packages as they are now, so that child processes start
 * quickly and never run a stale build.
 * @param {string | URL} entry
 * @param {string} [root]  The package whose dependencies it finds. Default: its own.
 * @returns {Promise<Bundle>}
 */
export async function bundle(entry, root = packageOf(entry instanceof URL ? fileURLToPath(entry) : entry)) {
  const file = entry instanceof URL ? fileURLToPath(entry) : entry;
  const requireFromVitest = createRequire(createRequire(import.meta.url).resolve('vitest/package.json'));
  /** @type {Vite} */
  const vite = await import(pathToFileURL(requireFromVitest.resolve('vite')).href);
  // Below the package, whose dependencies are found from there.
  const outDir = join(root, 'node_modules', '.cache', `raft-${basename(file, extname(file))}-${process.pid}`);
  await vite.build({
    configFile: false,
    root,
    logLevel: 'error',
    ssr: { noExternal: [/^@raft\//], resolve: { conditions: ['@raft/source'] } },
    build: {
      ssr: file,
      outDir,
      emptyOutDir: true,
      target: 'node26',
      rolldownOptions: { output: { entryFileNames: 'program.mjs' } },
    },
  });
  return { file: join(outDir, 'program.mjs'), remove: () => rmSync(outDir, { recursive: true }) };
}
