import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { runStep } from '../../processes/command.mjs';
import { bundle, isBundled } from './bundles.mjs';
import { afterCompiling, beforeCompiling, runGenerator } from './generated.mjs';
import { compiler } from './local-tools.mjs';

/**
 * Generates, compiles and bundles one package. Those that it depends on must be built already.
 * @param {string} path
 * @param {string[]} [compilerArgs]
 */
export async function buildPackage(path, compilerArgs = []) {
  /** @type {import('./packages.mjs').Manifest} */
  const manifest = JSON.parse(readFileSync(join(path, 'package.json'), 'utf8'));
  // The compiler would leave the output of deleted sources behind, and Turbo would cache it.
  rmSync(join(path, 'dist'), { recursive: true, force: true });
  await runGenerator(beforeCompiling[manifest.name]);
  // Packages are built in parallel already. One thread and fewer garbage collections save about 40 % of the processor time.
  const command = { ...compiler(['--project', path, '--singleThreaded', ...compilerArgs]), env: { GOGC: '400' } };
  if ((await runStep(command)) !== 0) {
    throw new Error(
      `${manifest.name} does not compile. To build what it depends on too, run: npm run build -- --filter=${manifest.name}`,
    );
  }
  if (isBundled(path)) await bundle(path, manifest);
  await runGenerator(afterCompiling[manifest.name]);
}
