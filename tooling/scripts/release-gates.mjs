/**
 * Checks before publishing: each packed package is well-formed (publint) and its types resolve (attw), and the
 * workspace has no unused files, exports or dependencies (knip).
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { runCaptured } from '../processes/command.mjs';
import { localTool } from './lib/local-tools.mjs';
import { packages } from './lib/packages.mjs';
import { stage } from './lib/publishing.mjs';
import { root } from './lib/workspace.mjs';

const packs = join(root, '.cache/packs');
rmSync(packs, { recursive: true, force: true });

/** @type {string[]} */
const failures = [];
for (const [name, source] of packages) {
  const folder = join(packs, source.folder);
  stage(source, folder, '@raft');
  gate(`publint ${name}`, await runCaptured(localTool('publint/src/cli.js', ['--strict', '--pack', 'npm', folder])));
  const attw = ['--pack', folder, '--profile', 'esm-only', '--format', 'ascii'];
  gate(`attw ${name}`, await runCaptured(localTool('@arethetypeswrong/cli/dist/index.js', attw)));
}
gate('knip', await runCaptured(localTool('knip/bin/knip.js', ['--no-config-hints'])));

process.stdout.write(failures.length === 0 ? 'all release gates passed\n' : `FAILED: ${failures.join(', ')}\n`);
process.exitCode = failures.length === 0 ? 0 : 1;

/**
 * @param {string} name
 * @param {{ code: number, output: string }} outcome
 */
function gate(name, { code, output }) {
  process.stdout.write(`${code === 0 ? 'ok    ' : 'FAILED'} ${name}\n`);
  if (code === 0) return;
  failures.push(name);
  process.stdout.write(output);
}
