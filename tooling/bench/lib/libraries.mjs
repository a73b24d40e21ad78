import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { outputOf } from '../../processes/command.mjs';
import { withLock } from '../../scripts/lib/lock.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

export const versions = {
  bullmq: '6.9.14',
  ioredis: '6.2.0',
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
    renameSync(draft, folder);
  });
}

/** Without types, because they are not installed when those are checked. @param {keyof typeof versions} name */
export const loadLibrary = (name) => createRequire(join(folder, 'package.json'))(name);
