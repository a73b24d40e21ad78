import { readFileSync } from 'node:fs';
import { freePorts } from '../../processes/ports.mjs';
import { printedLines } from './manual.mjs';

/** @param {string} name A file of `programs/`. */
export const programText = (name) => readFileSync(new URL(`programs/${name}`, import.meta.url), 'utf8');

/**
 * Bundles a configured node with esbuild, as an ES module and as CommonJS, and runs each bundle.
 * @param {import('./project.mjs').Project} project
 * @param {string[]} parts Each a transport type and a storage type, such as `tcp sqlite`.
 */
export async function checkBundles(project, parts) {
  project.writeProgram('app.mts', programText('configured.mts'));
  // One esbuild on the PATH serves all projects.
  const esm = printedLines('bundle').replace('npx ', '');
  const cjs = esm
    .replace('--format=esm --splitting', '--format=cjs')
    .replace('.mjs', '.cjs')
    .replace(/--banner:js="[^"]*"/, '');
  await project.run(`${esm}${cjs}`);
  for (const file of ['app.mjs', 'app.cjs']) {
    for (const part of parts) {
      const [port] = await freePorts(1);
      const output = await project.run(`node dist/${file} ${part} ${port}`);
      if (!output.includes('committed')) throw new Error(`${file} with ${part} committed nothing:\n${output}`);
    }
  }
}
