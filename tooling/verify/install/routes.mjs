import { match } from 'node:assert/strict';
import { cpSync, existsSync, readdirSync, rmSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { builtCheckout } from '../../compat/checkout.mjs';
import { lastRelease } from '../../compat/releases.mjs';
import { packages } from '../../scripts/lib/packages.mjs';
import { withPeers } from '../../scripts/lib/project-install.mjs';
import { tarballName } from '../../scripts/lib/tarballs.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { createEnvironment } from '../../services/conda.mjs';
import { checkBundles, programText } from './bundles.mjs';
import { checkContents } from './contents.mjs';
import { runFailover } from './failover.mjs';
import { runGettingStarted } from './getting-started.mjs';
import { runLoaders } from './loaders.mjs';
import { printedLines, printedProgram, tarballLine } from './manual.mjs';
import { Project } from './project.mjs';
import { runAllOfReadme, runQuickStart } from './quick-start.mjs';
import { checkRunTimeFiles } from './run-time-files.mjs';
import { runServer } from './server.mjs';
import { runTestingExamples } from './test-runners.mjs';
import { checkImportsAndTypes, entryPoints } from './types.mjs';

/** @typedef {'npm' | 'pnpm'} Manager */
/** @typedef {{ site: import('./site.mjs').OpenSite, manager: Manager }} Route */

/** What a project with every package needs beside them. */
const others = '@types/node@26 @grpc/reflection @grpc/proto-loader';

/** @param {Manager} manager */
const add = (manager) => (manager === 'npm' ? 'npm install' : 'pnpm add');

/**
 * @param {Route} route
 * @param {string} name
 */
export function projectWithTarballs({ site, manager }, name) {
  const project = new Project(site, `${name}-${manager}`);
  cpSync(site.vendor, join(project.folder, 'vendor'), { recursive: true });
  return project;
}

/**
 * The minimal set, then the command; and a bundle in which most optional packages are missing.
 * @param {Route} route
 */
export async function minimalSet(route) {
  const project = projectWithTarballs(route, 'minimal');
  await project.run(tarballLine('minimal', route.manager));
  await project.run(tarballLine('cli', route.manager));
  await checkDev(project, route.manager);
  await project.run(`${add(route.manager)} ./vendor/raft-config-*.tgz ./vendor/raft-kv-*.tgz`);
  await runGettingStarted(project);
  await checkBundles(project, ['tcp sqlite']);
}

/**
 * The command, and nothing else.
 * @param {Route} route
 */
export async function serverSet(route) {
  const project = projectWithTarballs(route, 'server');
  await project.run(tarballLine('cli', route.manager));
  await runServer(project);
}

/**
 * The packages of the README's programs with `joinCluster`, and nothing else.
 * @param {Route} route
 */
export async function mapSet(route) {
  const project = new Project(route.site, `map with spaces-${route.manager}`);
  await project.run(`${route.manager} install`);
  await project.pack('node coordination');
  checkContents(project);
  await runQuickStart(project);
}

/**
 * A project with the tarballs of the last release, updated as docs/guides/upgrading.md says. It continues its data.
 * @param {Route} route
 */
export async function updatedSet({ site, manager }) {
  const project = new Project(site, `updated-${manager}`);
  await project.prepareFor(manager);
  await project.pack('transport-tcp storage-sqlite node coordination', await builtCheckout(lastRelease(), () => {}));
  project.writeProgram('count.mjs', printedProgram('count.mjs'));
  await project.run('node count.mjs');
  await project.pack('base');
  await project.run(`rm -r node_modules && ${manager === 'npm' ? 'npm ci' : 'pnpm install --frozen-lockfile'}`);
  checkContents(project);
  match(await project.run('node count.mjs'), /^2$/m);
  await runAllOfReadme(project);
}

/**
 * The same packages under each test runner.
 * @param {Route} route
 */
export async function testRunners(route) {
  const project = projectWithTarballs(route, 'testing');
  await project.run(tarballLine('map', route.manager));
  await project.run(`${add(route.manager)} --ignore-scripts vitest@5 jest@30 @jest/globals@30 @swc/jest @swc/core`);
  await runTestingExamples(project);
}

/**
 * The same packages with a state machine in TypeScript.
 * @param {Route} route
 */
export async function loaders(route) {
  const project = projectWithTarballs(route, 'loaders');
  await project.run(tarballLine('map', route.manager));
  const tools = 'vitest@5 jest@30 @swc/jest @swc/core tsx@4 typescript@7 @types/node@26';
  await project.run(`${add(route.manager)} --ignore-scripts ./vendor/raft-state-machine-*.tgz ${tools}`);
  await runLoaders(project);
}

/**
 * All tarballs, deployed: the project is moved and installed again from its lockfile.
 * @param {Route} route
 */
export async function allTarballs(route) {
  const built = projectWithTarballs(route, 'built');
  await built.run(`${tarballLine('all', route.manager)}${add(route.manager)} ${others}`);
  rmSync(join(built.folder, 'node_modules'), { recursive: true });
  const project = new Project(route.site, `deployed-${route.manager}`);
  cpSync(built.folder, project.folder, { recursive: true });
  rmSync(built.folder, { recursive: true });
  await project.run(route.manager === 'npm' ? 'npm ci' : 'pnpm install --frozen-lockfile');
  checkContents(project);
  await checkEverything(project, route.manager);
}

/**
 * npm 12 rejects a git URL unless it is allowed, and runs no install script.
 * @param {Route} route
 */
export async function gitUrlWithNpm12(route) {
  const tools = new Project(route.site, 'npm-12');
  await tools.run('npm install npm@12');
  const site = { ...route.site, tools: join(tools.folder, 'node_modules/.bin') + delimiter + route.site.tools };
  await gitUrl({ ...route, site }, 'git-npm-12');
}

/** @param {Route} route */
export async function gitUrl({ site, manager }, name = `git-${manager}`) {
  const project = new Project(site, name);
  project.scope = 'raft';
  // First: a later installation might build the repository again.
  await project.run(`${add(manager)}${manager === 'pnpm' ? ' --allow-build=protobufjs' : ''} ${others}`);
  await project.run(printedLines(`git ${manager}`).replaceAll('/path/to/repo', site.repository));
  await checkEverything(project, manager);
}

/**
 * One package with nothing but its required peers.
 * @param {Route} route
 * @param {import('../../scripts/lib/packages.mjs').Package} source
 */
export async function alone({ site, manager }, source) {
  const project = new Project(site, `alone-${source.folder}-${manager}`);
  const files = withPeers([source.folder]).map((one) => join(site.vendor, tarballName(one)));
  await project.run(`${add(manager)} --ignore-scripts ${files.join(' ')} @types/node@26`);
  await checkImportsAndTypes(project, entryPoints(source));
  // These stores promise to need no compiler, so they must open although no install script has run.
  const store = /^storage-(level|lmdb)$/.exec(source.folder)?.[1];
  if (store !== undefined) {
    const open = `(await import('${source.manifest.name}')).${store}Storage({ path: 'data/store' }).open()`;
    await project.run(`node --input-type=module -e "await ${open}; process.exit()"`);
  }
  rmSync(project.folder, { recursive: true });
}

/**
 * The getting-started program and a failover under other runtimes. Then that program with better-sqlite3.
 * @param {Route} route
 */
export async function otherRuntimes(route) {
  const project = projectWithTarballs(route, 'runtimes');
  await project.run(tarballLine('minimal', route.manager));
  const service = projectWithTarballs(route, 'runtimes-map');
  await service.run(tarballLine('map', route.manager));
  for (const runtime of ['bun', 'deno run -A']) {
    await runGettingStarted(project, { runtime });
    await runFailover(service, runtime);
  }
  await project.run(`${add(route.manager)} better-sqlite3@13`);
  await runGettingStarted(project, { runtime: 'node --no-experimental-sqlite' });
}

/**
 * A program and the command on Node 24, which comes from conda-forge. Both must fail at once, and say to upgrade.
 * @param {Route} route
 */
export async function oldNode(route) {
  const prefix = join(root, '.cache', 'node-24');
  const node = join(prefix, 'bin', 'node');
  if (!existsSync(node)) await createEnvironment(['nodejs=24'], prefix);
  const project = projectWithTarballs(route, 'old-node');
  await project.run(tarballLine('map', route.manager) + tarballLine('cli', route.manager));
  project.writeProgram('count.mjs', printedProgram('count.mjs'));
  for (const args of ['count.mjs', 'node_modules/.bin/raft dev --check']) {
    match(await project.run(`! "${node}" ${args}`), /needs Node\.js 26 or newer.*Upgrade Node\.js/);
  }
}

/**
 * @param {Project} project It has every package.
 * @param {Manager} manager
 */
async function checkEverything(project, manager) {
  await checkDev(project, manager);
  const drivers = readdirSync(join(project.folder, 'node_modules')).filter((name) => name.includes('sqlite3'));
  if (drivers.length > 0) throw new Error(`${drivers.join(' and ')} came without being asked for`);
  await runGettingStarted(project);
  await runAllOfReadme(project);
  await checkRunTimeFiles(project);
  project.writeProgram('types.mts', programText('types.mts'));
  await checkImportsAndTypes(project, [...packages.values()].flatMap(entryPoints), ['types.mts', 'node.mts']);
  // pnpm does not put the external native modules where a bundle finds them, unless they are installed by name.
  await checkBundles(project, manager === 'npm' ? ['grpc level', 'tcp lmdb'] : ['grpc sqlite']);
}

/**
 * @param {Project} project
 * @param {Manager} manager
 */
async function checkDev(project, manager) {
  const lines = printedLines('check');
  // `--no`: if the command is missing, npx must not fetch a package of that name.
  const output = await project.run(lines.replace('npx', manager === 'npm' ? 'npx --no --' : 'pnpm exec'));
  if (!output.includes('was read through')) throw new Error(`raft dev --check read nothing:\n${output}`);
}
