import { dirname, join } from 'node:path';
import { root } from '../../scripts/lib/workspace.mjs';
import { printedLines } from './manual.mjs';
import { Project } from './project.mjs';

const readme = join(root, 'examples/kv/README.md');

/**
 * Copies examples/kv into a project, compiles it and runs three members of it, with the lines of its README.
 * @param {import('./routes.mjs').Route} route
 */
export async function copiedExample({ site, node }) {
  const project = new Project(site, 'example', node);
  const copy = printedLines('example', readme).replace('/path/to/project', `"${project.folder}"`);
  // The checkout's drivers are built for this Node.
  await project.run(`PATH="${dirname(process.execPath)}:$PATH"\n${copy}`, root);
  const output = await project.run(printedLines('example build', readme));
  if (!output.includes('was read through')) throw new Error(`the example read nothing:\n${output}`);
}
