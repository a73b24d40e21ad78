import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withLock } from './lock.mjs';
import { pnpm } from './pnpm.mjs';
import { root } from './workspace.mjs';

/** Records the last installation. It is in node_modules, so that it is removed with it. */
const stampFile = join(root, 'node_modules', '.setup-stamp');
const lockFile = join(root, '.cache', 'setup.lock');

/**
 * Brings the workspace up to date, one process at a time: installs when the manifests or the lockfile have changed
 * since the last successful install, then runs `afterInstall`. Only with `drivers` does it build the SQLite drivers that
 * may have to be compiled.
 * @param {{ force?: boolean, drivers?: boolean, afterInstall?: (() => Promise<void>) | undefined }} options
 */
export async function setUp({ force = false, drivers = false, afterInstall }) {
  const waiting = (/** @type {string} */ holder) =>
    process.stderr.write(`waiting for ${holder} to finish its set-up\n`);
  await withLock(
    lockFile,
    async () => {
      if (force || !isInstalled(drivers)) await install(drivers);
      await afterInstall?.();
    },
    { onWait: waiting },
  );
}

/** @param {boolean} drivers */
function isInstalled(drivers) {
  const stamp = existsSync(stampFile) ? readFileSync(stampFile, 'utf8') : '';
  return stamp === stampOf(true) || stamp === stampOf(drivers);
}

/** @param {boolean} drivers */
function stampOf(drivers) {
  return `${fingerprint()} ${drivers ? 'with' : 'without'} drivers`;
}

/** @param {boolean} drivers */
async function install(drivers) {
  const note = drivers ? '; two SQLite drivers may compile, which takes a few minutes' : '';
  process.stderr.write(`installing dependencies${note}\n`);
  const env = drivers ? { pnpm_config_allow_builds: JSON.stringify(everyListedBuild()) } : {};
  const { code, output } = await pnpm(['install', '--frozen-lockfile'], env);
  if (code !== 0) throw new Error(`${output}\nThe installation failed (exit code ${code}).`);
  mkdirSync(join(root, 'node_modules'), { recursive: true });
  writeFileSync(stampFile, stampOf(drivers));
}

/** `allowBuilds` of pnpm-workspace.yaml with every entry set to true. No YAML parser is installed yet. */
function everyListedBuild() {
  const settings = readFileSync(join(root, 'pnpm-workspace.yaml'), 'utf8');
  const entries = /^allowBuilds:\r?\n((?: .*\r?\n)+)/m.exec(settings)?.[1] ?? '';
  return Object.fromEntries([...entries.matchAll(/^ +"?([^\s":#]+)"?:/gm)].map(([, name]) => [name, true]));
}

/** A hash over everything that an installation depends on, the Node ABI included: native modules are built for it. */
function fingerprint() {
  const hash = createHash('sha256').update(`${process.platform} ${process.arch} ${process.versions.modules}\n`);
  for (const file of manifests()) {
    hash
      .update(`${file}\n`)
      .update(readFileSync(join(root, file)))
      .update('\n');
  }
  return hash.digest('hex');
}

function manifests() {
  const members = ['packages', 'apps', 'tooling', 'examples']
    .filter((folder) => existsSync(join(root, folder)))
    .flatMap((folder) => [folder, ...readdirSync(join(root, folder)).map((name) => `${folder}/${name}`)])
    .map((folder) => `${folder}/package.json`)
    .sort();
  return ['package.json', 'pnpm-lock.yaml', 'pnpm-workspace.yaml', ...members].filter((file) =>
    existsSync(join(root, file)),
  );
}
