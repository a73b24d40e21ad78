import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { outputOf, runCaptured } from '../processes/command.mjs';
import { withLock } from '../scripts/lib/lock.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { commitOf, pinnedReleases } from './releases.mjs';

/**
 * The folder of a built checkout. A commit is taken from the git history and built once, under `.cache/releases`.
 * @param {string} release a pinned version, a commit, a tag, or the path of a built checkout
 * @param {(line: string) => void} log
 */
export async function builtCheckout(release, log) {
  if (existsSync(join(release, 'package.json'))) {
    if (existsSync(join(release, 'packages/core/dist/index.js'))) return resolve(release);
    throw new Error(`${release} is not built. Run "npm run build" there.`);
  }
  const commit = await findCommit(release);
  const folder = join(root, '.cache', 'releases', commit);
  const stamp = join(folder, `.built-for-abi-${process.versions.modules}`);
  await withLock(dirname(folder), async () => {
    if (existsSync(stamp)) return;
    log(`building ${release} in ${folder}`);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    await outputOf('git', ['archive', `--output=${join(folder, 'source.tar')}`, commit]);
    await outputOf('tar', ['-xf', 'source.tar'], { cwd: folder });
    rmSync(join(folder, 'source.tar'));
    await outputOf(process.execPath, ['tooling/scripts/run.mjs', 'build'], { cwd: folder });
    writeFileSync(stamp, '');
  });
  return folder;
}

/**
 * The full hash of a release's commit.
 * @param {string} release a pinned version, a commit, a tag, or the path of a clone
 */
export async function findCommit(release) {
  if (existsSync(join(release, '.git'))) return (await outputOf('git', ['rev-parse', 'HEAD'], { cwd: release })).trim();
  const name = pinnedReleases().includes(release) ? commitOf(release) : release;
  const found = await runCaptured({ file: 'git', args: ['rev-parse', '--verify', '--quiet', `${name}^{commit}`] });
  if (found.code === 0) return found.output.trim();
  throw new Error(
    `${name} is neither a clone nor a commit of this one. Give a pinned version (${pinnedReleases().join(', ')}), a commit, or the path of a built clone. If the history is incomplete, run "git fetch --unshallow".`,
  );
}

/** @param {string} checkout @param {string} folder @returns {string} */
export const versionIn = (checkout, folder) =>
  JSON.parse(readFileSync(join(checkout, 'packages', folder, 'package.json'), 'utf8')).version;

/**
 * The modules that the compatibility tooling imports, by their path in a package.
 * @typedef {{
 *   'adapters/express-rate-limit': typeof import('@raft/adapters/express-rate-limit'),
 *   'adapters/express-session': typeof import('@raft/adapters/express-session'),
 *   'adapters/keyv': typeof import('@raft/adapters/keyv'),
 *   'admin-http/index': typeof import('@raft/admin-http'),
 *   'admin-http/routes/index': typeof import('../../packages/admin-http/src/routes/index.js'),
 *   'base/client-protocol': typeof import('@raft/base/client-protocol'),
 *   'cli/index': typeof import('@raft/cli'),
 *   'cli/values/export-file': typeof import('../../packages/cli/src/values/export-file.js'),
 *   'client/index': typeof import('@raft/client'),
 *   'config/index': typeof import('@raft/config'),
 *   'config/internal': typeof import('@raft/config/internal'),
 *   'coordination/index': typeof import('@raft/coordination'),
 *   'core/disk/keys': typeof import('../../packages/core/src/disk/keys.js'),
 *   'core/disk/record': typeof import('../../packages/core/src/disk/record.js'),
 *   'core/index': typeof import('@raft/core'),
 *   'core/offline/backup-format': typeof import('../../packages/core/src/offline/backup-format.js'),
 *   'core/offline/content': typeof import('../../packages/core/src/offline/content.js'),
 *   'core/sessions/sessions': typeof import('../../packages/core/src/sessions/sessions.js'),
 *   'kv/access/index': typeof import('@raft/kv/access'),
 *   'kv/etcd/index': typeof import('@raft/kv/etcd'),
 *   'kv/index': typeof import('@raft/kv'),
 *   'middleware/index': typeof import('@raft/middleware'),
 *   'node/index': typeof import('@raft/node'),
 *   'node/machines/client': typeof import('../../packages/node/src/machines/client.js'),
 *   'node/machines/map-with-machines': typeof import('../../packages/node/src/machines/map-with-machines.js'),
 *   'node/machines/source': typeof import('../../packages/node/src/machines/source.js'),
 *   'observability/index': typeof import('@raft/observability'),
 *   'observability/internal': typeof import('@raft/observability/internal'),
 *   'security/index': typeof import('@raft/security'),
 *   'state-machine/index': typeof import('@raft/state-machine'),
 *   'storage-level/index': typeof import('@raft/storage-level'),
 *   'storage-lmdb/index': typeof import('@raft/storage-lmdb'),
 *   'storage-postgres/index': typeof import('@raft/storage-postgres'),
 *   'storage-sqlite/index': typeof import('@raft/storage-sqlite'),
 *   'transport-grpc/checksums': typeof import('../../packages/transport-grpc/src/checksums.js'),
 *   'transport-grpc/frame': typeof import('../../packages/transport-grpc/src/frame.js'),
 *   'transport-grpc/index': typeof import('@raft/transport-grpc'),
 *   'transport-grpc/service': typeof import('../../packages/transport-grpc/src/service.js'),
 *   'transport-tcp/frame': typeof import('../../packages/transport-tcp/src/frame.js'),
 *   'transport-tcp/index': typeof import('@raft/transport-tcp'),
 *   'wire/index': typeof import('@raft/wire'),
 *   'wire/internal': typeof import('@raft/wire/internal'),
 *   'wire/transport/index': typeof import('@raft/wire/transport'),
 * }} Modules
 * @typedef {<K extends keyof Modules>(name: K) => Promise<Modules[K]>} Loader
 */

/**
 * Imports the modules of one checkout: its build, or its sources where the test runner compiles them.
 * @param {string} checkout
 * @param {'dist' | 'src'} [folder]
 * @returns {Loader}
 */
export function loaderOf(checkout, folder = 'dist') {
  return (name) => {
    const file = `${name.replace('/', `/${folder}/`)}.${folder === 'dist' ? 'js' : 'ts'}`;
    return import(pathToFileURL(join(checkout, 'packages', file)).href);
  };
}
