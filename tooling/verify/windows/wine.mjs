import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Program } from '../../processes/program.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { createEnvironment } from '../../services/conda.mjs';
import { prerequisites } from '../all/prerequisites.mjs';

const timeoutMs = 600_000;

/**
 * Sets Wine up in a new directory. Returns a function that runs Node's Windows build and resolves with its output.
 * @param {string} prefix
 */
export async function openWine(prefix) {
  if (!prerequisites.wine.isMet()) throw new Error(`This check needs ${prerequisites.wine.what}.`);
  const home = join(root, '.cache', 'node-26-windows');
  if (!existsSync(join(home, 'node.exe')))
    await createEnvironment(['--platform=win-64', '--no-deps', 'nodejs=26'], home);
  const env = {
    ...process.env,
    WINEPREFIX: prefix,
    WINEPATH: `Z:${home.replaceAll('/', '\\')}`,
    WINEDEBUG: '-all',
    WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
  };
  // Each prefix has its own server, so this ends only the processes of this run.
  process.prependOnceListener('exit', () => spawnSync('wineserver', ['-k'], { env }));
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
  await new Program('wine', ['winecfg', '-v', 'win10'], { env }).succeeds();

  return async (/** @type {string} */ cwd, /** @type {string[]} */ ...args) => {
    // Node cannot use the pipes of Linux as its standard streams.
    const line = `node.exe ${args.join(' ')} > output.txt 2>&1 < NUL`;
    const { code, signal } = await new Program('wine', ['cmd', '/c', line], {
      cwd,
      env,
      stdio: 'ignore',
      timeout: timeoutMs,
    }).exited;
    const output = readFileSync(join(cwd, 'output.txt'), 'utf8');
    if (code !== 0) throw new Error(`node ended with ${signal ?? `code ${code}`}:\n${output}`);
    return output;
  };
}
