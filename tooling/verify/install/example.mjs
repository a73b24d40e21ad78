import { join } from 'node:path';
import { root } from '../../scripts/lib/workspace.mjs';
import { printedLines } from './manual.mjs';
import { Project } from './project.mjs';

/** What the lines of each example print once a write was read back. */
const proofs = { kv: /was read through/, 'own-parts': /^hello$/m };

/**
 * Copies an example into a project, compiles it and runs three members of it, with the lines of its README.
 * @param {import('./routes.mjs').Route} route
 * @param {keyof typeof proofs} name
 */
export async function copiedExample({ site }, name) {
  const readme = join(root, 'examples', name, 'README.md');
  const project = new Project(site, `example-${name}`);
  const copy = printedLines('example', readme).replace('/path/to/project', `"${project.folder}"`);
  await project.run(copy, root);
  const output = await project.run(printedLines('example build', readme));
  if (!proofs[name].test(output)) throw new Error(`the example read nothing:\n${output}`);
}
