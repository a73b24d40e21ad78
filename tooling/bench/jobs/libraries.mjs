import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { outputOf } from '../../processes/command.mjs';
import { withLock } from '../../scripts/lib/lock.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

/** pg-boss 10 is its last major version that runs on Node.js 20. */
export const versions = { bullmq: '6.9.0', ioredis: '6.2.0', 'pg-boss': '10.4.2' };

const packages = Object.entries(versions).map(([name, version]) => `${name}@${version}`);
const cache = join(root, '.cache', 'bench');
const folder = join(cache, `queues-${Object.values(versions).join('-')}`);

/** Installs the other queues into the cache if necessary, so that no install of the workspace fetches them. */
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

/** @param {keyof typeof versions} name @returns {unknown} */
export const loadLibrary = (name) => createRequire(join(folder, 'package.json'))(name);
