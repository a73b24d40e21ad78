import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withLock } from '../scripts/lib/lock.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { unpack } from './apt.mjs';
import { catalog } from './catalog.mjs';
import { createEnvironment } from './conda.mjs';

/** @typedef {import('./catalog.mjs').ProgramName} ProgramName */

const cache = join(root, '.cache', 'services');

/** How long a failure is cached, so that not every test file waits for the same dead network. */
const retryAfterMs = 10 * 60_000;

/** @param {ProgramName} name */
function folderOf(name) {
  const { packages, suite } = catalog[name];
  // With the count, a program that gets another package is installed again.
  return join(cache, `${packages[0]}-${packages.length}-${suite}`.replace('=', '-'));
}

/** @param {ProgramName} name */
const ownFile = (name) => join('/', catalog[name].executable);

/** @param {ProgramName} name */
const isGoodAsItIs = (name) => 'anyVersion' in catalog[name] && existsSync(ownFile(name));

/** @param {ProgramName} name */
const isInstalled = (name) => existsSync(folderOf(name));

/**
 * Where a program is: the unpacked one, or else the machine's own.
 * @param {ProgramName} name
 * @returns {import('./catalog.mjs').Located}
 */
export function locate(name) {
  const folder = folderOf(name);
  if (!existsSync(folder)) return { file: ownFile(name), env: {} };
  const libraries = join(folder, 'usr', 'lib');
  const folders = existsSync(libraries) ? readdirSync(libraries).filter((entry) => entry.includes('-linux-')) : [];
  const paths = folders.flatMap((entry) => [
    join(libraries, entry),
    // Debian's libpulse knows by its full path where the rest of it is.
    join(libraries, entry, 'pulseaudio'),
    join(folder, 'lib', entry),
  ]);
  const file = join(folder, catalog[name].executable);
  if (!catalog[name].packages.includes('libc6')) return { file, env: { LD_LIBRARY_PATH: paths.join(':') } };
  // Not by the environment: the machine's own programs, such as setpriv, cannot run on this C library.
  const [own = ''] = paths;
  const loader = readdirSync(own).find((entry) => entry.startsWith('ld-linux')) ?? 'ld.so';
  return { file, env: {}, loader: [join(own, loader), '--library-path', paths.join(':')] };
}

/**
 * Unpacks a program into `.cache/services` if it is missing, atomically and under a lock.
 * @param {ProgramName} name
 */
export async function install(name) {
  if (isInstalled(name) || isGoodAsItIs(name)) return;
  await withLock(cache, () => installAlone(name));
}

/** @param {ProgramName} name */
async function installAlone(name) {
  if (isInstalled(name)) return;
  const folder = folderOf(name);
  const draft = `${folder}.partial`;
  const failure = `${folder}.failed`;
  const attempt = () => {
    // A leftover draft is stale, since its owner would hold the lock.
    rmSync(draft, { recursive: true, force: true });
    if (catalog[name].suite === 'conda-forge') return createEnvironment(catalog[name].packages, draft);
    mkdirSync(draft, { recursive: true });
    return unpack(catalog[name], { target: draft, scratch: join(cache, 'apt') });
  };
  try {
    // Retry once, in case of a transient network error.
    await attempt().catch(attempt);
    renameSync(draft, folder);
    if (catalog[name].suite !== 'conda-forge' && !('isScript' in catalog[name])) assertComplete(name);
    rmSync(failure, { force: true });
  } catch (error) {
    rmSync(draft, { recursive: true, force: true });
    rmSync(folder, { recursive: true, force: true });
    writeFileSync(failure, String(error));
    throw error;
  }
}

/** @param {ProgramName} name */
function assertComplete(name) {
  const { file, env, loader } = locate(name);
  const [lister = '', ...args] = loader === undefined ? ['ldd'] : [...loader, '--list'];
  const libraries = execFileSync(lister, [...args, file], { encoding: 'utf8', env: { ...process.env, ...env } });
  const missing = libraries.split('\n').filter((line) => line.includes('not found'));
  if (missing.length > 0) throw new Error(`${file} lacks libraries:\n${missing.join('\n')}`);
}

/**
 * Why a program is unavailable; `undefined` if it is available. Installs it if necessary.
 * @param {ProgramName} name
 * @returns {Promise<string | undefined>}
 */
export async function problemOf(name) {
  if (process.env.RAFT_TESTS === 'quick') throw new Error(`a test that needs ${name} belongs in a *.slow.test.ts file`);
  try {
    const failure = `${folderOf(name)}.failed`;
    const isRecent = existsSync(failure) && Date.now() - statSync(failure).mtimeMs < retryAfterMs;
    if (isRecent && !isInstalled(name)) throw new Error(readFileSync(failure, 'utf8'));
    await install(name);
    return undefined;
  } catch (error) {
    return existsSync(ownFile(name)) ? undefined : `${name} cannot be installed here: ${error}`;
  }
}
