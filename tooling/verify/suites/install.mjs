/**
 * Installs as a user would, with the lines that docs/guides/install.md prints, in empty folders outside the checkout.
 *
 *   npm run verify -- install            every check; `old-node` takes Node 24 from conda-forge, by micromamba
 *   npm run verify -- install --quick    tarballs, the git URL and the server once each
 *   npm run verify -- install WORD…      the checks whose names contain all these words, such as `git pnpm`; `git,map` means either
 */
import { packages } from '../../scripts/lib/packages.mjs';
import { copiedExample } from '../install/example.mjs';
import { readmeOf, runReadme } from '../install/readmes.mjs';
import {
  allTarballs,
  alone,
  gitUrl,
  gitUrlWithNpm12,
  loaders,
  mapSet,
  minimalSet,
  oldNode,
  otherRuntimes,
  serverSet,
  testRunners,
  updatedSet,
} from '../install/routes.mjs';
import { openSite, yarn } from '../install/site.mjs';
import { adminSet, clientSet } from '../install/small-sets.mjs';
import { yarnRefusals } from '../install/yarn.mjs';

/** @typedef {import('../install/routes.mjs').Route} Route */
/** @typedef {{ name: string, manager: string, check: (route: Route) => Promise<unknown> }} Check */

/** @type {(what: string, check: Check['check'], manager: string) => Check} */
const checkOf = (what, check, manager) => ({ name: `${what} ${manager}`, check, manager });

// From git, npm takes several times as long as pnpm: it resolves the build tools without a lockfile.
const quick = [
  checkOf('tarballs', allTarballs, 'npm'),
  checkOf('git', gitUrl, 'pnpm'),
  checkOf('server', serverSet, 'pnpm'),
];

const all = [
  .../** @type {const} */ (['npm', 'pnpm']).flatMap((manager) => [
    checkOf('map', mapSet, manager),
    checkOf('server', serverSet, manager),
    checkOf('testing', testRunners, manager),
    checkOf('minimal', minimalSet, manager),
    checkOf('tarballs', allTarballs, manager),
    checkOf('git', gitUrl, manager),
  ]),
  checkOf('example kv', (route) => copiedExample(route, 'kv'), 'npm'),
  checkOf('example own-parts', (route) => copiedExample(route, 'own-parts'), 'npm'),
  checkOf('loaders', loaders, 'npm'),
  ...[...packages.values()].flatMap((source) =>
    ['npm', 'pnpm'].map((manager) => checkOf(`alone ${source.folder}`, (route) => alone(route, source), manager)),
  ),
  // With pnpm, a program cannot import a package that was not installed by name.
  ...[...packages.values()]
    .filter((source) => readmeOf(source).program !== undefined)
    .map((source) => checkOf(`readme ${source.folder}`, (route) => runReadme(route, source), 'pnpm')),
  ...['npm', 'pnpm', 'yarn'].map((manager) => checkOf('client', clientSet, manager)),
  ...['npm', 'pnpm'].map((manager) => checkOf('update', updatedSet, manager)),
  checkOf('admin', adminSet, 'npm'),
  checkOf('refusals', yarnRefusals, 'yarn'),
  checkOf('git npm-12', gitUrlWithNpm12, 'npm'),
  checkOf('runtimes', otherRuntimes, 'npm'),
  checkOf('old-node', oldNode, 'npm'),
];

/** @param {{ args: string[], log: (line: string) => void }} context */
export async function run({ args, log }) {
  const matches = (/** @type {Check} */ { name }) =>
    args.every((words) => words.split(',').some((word) => name.split(' ').includes(word)));
  const checks = args.join(' ') === '--quick' ? quick : all.filter(matches);
  if (checks.length === 0) {
    return { passed: false, error: `no check matches "${args.join(' ')}"`, checks: all.map(({ name }) => name) };
  }
  const runtimes = checks.some(({ check }) => check === otherRuntimes) ? ['bun@1', 'deno@2'] : [];
  const site = await openSite(['esbuild@0.28', yarn, ...runtimes]);
  /** @type {string[]} */
  const failed = [];
  const runCheck = async (/** @type {Check} */ { name, manager, check }) => {
    const started = performance.now();
    try {
      const figures = await check(/** @type {Route} */ ({ site, manager }));
      log(`ok     ${name} (${Math.round((performance.now() - started) / 1_000)} s) ${figures ?? ''}`);
    } catch (error) {
      failed.push(name);
      log(`FAILED ${name}\n${error instanceof Error ? error.message : String(error)}`);
    }
  };
  // A check uses at most one core for most of its time, so CI runs two at once.
  const waiting = checks.values();
  const lane = async () => {
    for (const check of waiting) await runCheck(check);
  };
  await Promise.all(Array.from({ length: checks === quick ? 2 : 1 }, lane));
  const passed = failed.length === 0 && site.requests.length === 0;
  return { passed, checks: checks.length, failed, registryRequestsForOurPackages: site.requests };
}
