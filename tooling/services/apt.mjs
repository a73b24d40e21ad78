import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { outputOf, runCaptured } from '../processes/command.mjs';

/** Shared libraries, without those that belong to the machine's own loader and LLVM, which is large and must be named. */
const neededLibrary = /^(?!libc6|libc-bin|libcrypt1|libjs-|libllvm|libz3)(lib.*|.*-libs)(?<!-dev|-perl)$/;

/** The mirror of Debian that this machine is set up with. */
async function mirror() {
  const targets = await outputOf('apt-get', ['indextargets', '--format', '$(REPO_URI)', 'Created-By: Packages']);
  const found = targets.split('\n').find((uri) => /\/debian\/?$/.test(uri));
  if (found === undefined) throw new Error('this machine has no mirror of Debian among its package sources');
  return found;
}

/**
 * apt-get settings for one Debian release, with all state in `folder`. The machine's own sources and lists stay
 * unchanged.
 * @param {string} folder
 * @param {string} suite
 * @returns {Promise<NodeJS.ProcessEnv>}
 */
async function privateApt(folder, suite) {
  const sources = `deb ${await mirror()} ${suite} main\n`;
  const settings = `
    Dir::Etc::sourcelist "${folder}/sources.list";
    Dir::Etc::sourceparts "${folder}/none";
    Dir::Etc::preferences "${folder}/none/preferences";
    Dir::Etc::preferencesparts "${folder}/none";
    Dir::State::lists "${folder}/lists";
    Dir::Cache "${folder}/cache";
    Acquire::Languages "none";
    Acquire::Check-Valid-Until "false";
    Acquire::Retries "3";
    Acquire::http::Timeout "20";
    APT::Sandbox::User "root";
  `;
  for (const part of ['none', 'lists/partial', 'cache/archives/partial']) {
    mkdirSync(join(folder, part), { recursive: true });
  }
  writeFileSync(join(folder, 'sources.list'), sources);
  writeFileSync(join(folder, 'apt.conf'), settings);
  return { APT_CONFIG: join(folder, 'apt.conf'), LC_ALL: 'C' };
}

/** The releases whose lists this process has fetched already. @type {Set<string>} */
const updated = new Set();

/**
 * Downloads packages and the libraries that this machine lacks for them, and unpacks them all into `target`.
 * @param {{ packages: string[], suite: string, dependencies?: RegExp }} wanted `dependencies` selects others than shared libraries
 * @param {{ target: string, scratch: string }} folders
 */
export async function unpack({ packages, suite, dependencies = neededLibrary }, { target, scratch }) {
  const env = await privateApt(join(scratch, suite), suite);
  if (!updated.has(suite)) await outputOf('apt-get', ['update', '--error-on=any'], { env });
  updated.add(suite);
  const exact = packages.map((name) => `${name}/${suite}`);
  // Only a simulation. If installed packages conflict, the later check for missing libraries reports it.
  const plan = await runCaptured({
    file: 'apt-get',
    args: ['-s', 'install', '--no-install-recommends', ...exact],
    env,
  });
  const steps = [...plan.output.matchAll(/^Inst (\S+) (?:\[.*?\] )?\((\S+)/gm)];
  const libraries = steps.flatMap(([, name = '', version]) => (dependencies.test(name) ? [`${name}=${version}`] : []));
  const archives = join(target, 'archives');
  mkdirSync(archives, { recursive: true });
  await outputOf('apt-get', ['download', ...exact, ...libraries], { env, cwd: archives });
  await outputOf('sh', ['-c', 'for file in archives/*.deb; do dpkg-deb -x "$file" . || exit 1; done; rm -r archives'], {
    cwd: target,
  });
}
