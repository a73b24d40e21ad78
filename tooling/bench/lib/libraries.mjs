import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { outputOf } from '../../processes/command.mjs';
import { withLock } from '../../scripts/lib/lock.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

export const versions = {
  bullmq: '6.9.14',
  ioredis: '6.2.0',
  pg: '8.23.1',
  'pg-boss': '12.45.0',
  redis: '6.4.0',
  'connect-redis': '11.0.0',
  '@keyv/redis': '6.3.0',
  'rate-limit-redis': '6.0.2',
};

const packages = Object.entries(versions).map(([name, version]) => `${name}@${version}`);
const cache = join(root, '.cache', 'bench');
const folder = join(cache, `libraries-${Object.values(versions).join('-')}`);

/** Installs the libraries of the peers into the cache if necessary, so that no install of the workspace fetches them. */
export async function installLibraries() {
  await withLock(cache, async () => {
    if (existsSync(folder)) return;
    const draft = `${folder}.partial`;
    rmSync(draft, { recursive: true, force: true });
    mkdirSync(draft, { recursive: true });
    const flags = ['--prefix', draft, '--ignore-scripts', '--no-audit', '--no-fund', '--save-exact'];
    await outputOf('npm', ['install', ...flags, ...packages], { cwd: draft });
    // Some libraries can only be imported, and `import` resolves from the file that calls it.
    writeFileSync(join(draft, 'load.mjs'), 'export default (name) => import(name);\n');
    renameSync(draft, folder);
  });
}

/** Without types, because they are not installed when those are checked. @param {keyof typeof versions} name */
export const loadLibrary = async (name) => (await import(pathToFileURL(join(folder, 'load.mjs')).href)).default(name);
