import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withLock } from './lock.mjs';
import { pnpmCommand } from './pnpm.mjs';
import { runWithProgress } from './progress.mjs';
import { root } from './workspace.mjs';

/** Records the last installation. It is in node_modules, so that it is removed with it. */
const stampFile = join(root, 'node_modules', '.setup-stamp');

const lockfileAdvice =
  'If another version of pnpm has rewritten pnpm-lock.yaml, run "git stash -- pnpm-lock.yaml". If you have changed a dependency, run "npm run pnpm -- install".';

/**
 * Brings the workspace up to date, one process at a time: installs when the manifests or the lockfile have changed
 * since the last successful install, then runs `afterInstall`. Of the SQLite drivers, which may have to be compiled, it
 * builds only `drivers`.
 * @param {object} options
 * @param {boolean} [options.force]
 * @param {string[]} options.drivers
 * @param {(() => Promise<void>) | undefined} [options.afterInstall]
 */
export async function setUp({ force = false, drivers, afterInstall }) {
  const work = async () => {
    const [installed, ...built] = existsSync(stampFile) ? readFileSync(stampFile, 'utf8').split('\n') : [];
    const missing = drivers.filter((name) => !built.includes(name));
    if (force || installed !== fingerprint() || missing.length > 0) await install(drivers);
    await afterInstall?.();
  };
  await withLock(root, work, () => process.stderr.write('waiting for another process to finish its set-up\n'));
}

/** @param {string[]} drivers */
async function install(drivers) {
  const note = drivers.length > 0 ? `; ${drivers.join(' and ')} may compile, which can take some minutes` : '';
  process.stderr.write(`installing dependencies${note}\n`);
  const env = { pnpm_config_allow_builds: JSON.stringify(allowedBuilds(drivers)) };
  const command = await pnpmCommand(['install', '--frozen-lockfile']);
  const { code, output } = await runWithProgress('installing', { ...command, env: { ...command.env, ...env } });
  if (code !== 0) {
    const advice = output.includes('LOCKFILE') ? ` ${lockfileAdvice}` : '';
    throw new Error(`${output}\nThe installation failed (exit code ${code}).${advice}`);
  }
  writeFileSync(stampFile, [fingerprint(), ...drivers].join('\n'));
}

/** `allowBuilds` of pnpm-workspace.yaml and the drivers. No YAML parser is installed yet. @param {string[]} drivers */
function allowedBuilds(drivers) {
  const settings = readFileSync(join(root, 'pnpm-workspace.yaml'), 'utf8');
  const entries = /^allowBuilds:\r?\n((?: .*\r?\n)+)/m.exec(settings)?.[1] ?? '';
  const listed = [...entries.matchAll(/^ +"?([^\s":#]+)"?: (\w+)/gm)];
  return Object.fromEntries(listed.map(([, name = '', value]) => [name, value === 'true' || drivers.includes(name)]));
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
