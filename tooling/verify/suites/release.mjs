/**
 * Publishes a release to a Verdaccio on loopback: the last pinned one, or the commit or built checkout that is given. Then it releases a copy of this
 * checkout, a patch of one package, a minor version of the core, and everything under another scope, and installs and updates from
 * there. Before that, it mixes today's packages with those of the release.
 */

import { deepStrictEqual, match, ok } from 'node:assert/strict';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { builtCheckout } from '../../compat/checkout.mjs';
import { lastRelease } from '../../compat/releases.mjs';
import { freePorts } from '../../processes/ports.mjs';
import { packages } from '../../scripts/lib/packages.mjs';
import { serveRecords, startService } from '../../services/index.mjs';
import { checkContents } from '../install/contents.mjs';
import { Project } from '../install/project.mjs';
import { runAllOfReadme, runQuickStart } from '../install/quick-start.mjs';
import { commit, openSite, yarn } from '../install/site.mjs';
import { runClient } from '../install/small-sets.mjs';
import { checkLowestVersions } from '../upgrade/lowest-versions.mjs';
import { checkUpdates, installProjects } from '../upgrade/registry-updates.mjs';

/** @typedef {import('../install/site.mjs').OpenSite} Site */

const verdaccio = 'verdaccio@6.10.4';
const quickStart = ['node', 'coordination'];

/** @param {{ args: string[], log: (line: string) => void }} context */
export async function run({ args, log }) {
  const released = await builtCheckout(args[0] ?? lastRelease(), log);
  await checkLowestVersions(released);
  const [port] = await freePorts(1);
  const site = { ...(await openSite([verdaccio, yarn])), registry: `http://127.0.0.1:${port}/` };
  const owner = new Project(site, 'owner');
  const registry = await startRegistry(owner, site);
  return check(owner, site, released, log).finally(() => registry.kill());
}

/** @param {Project} owner @param {Site} site @param {string} released @param {(line: string) => void} log */
async function check(owner, site, released, log) {
  await publishCheckout(owner, site, released);
  const earlier = await installProjects(site, 'released', [quickStart]);
  const first = await release(owner, site, '@raft');
  for (const one of first) {
    const [, folder = '', version] = one.split(/(?<=.)[/@]/);
    ok(readFileSync(join(site.repository, 'packages', folder, 'CHANGELOG.md'), 'utf8').includes(`## ${version}`), one);
  }
  if (first.some((one) => /^@raft\/core@.*\.0$/.test(one))) await checkUpdates(site, earlier, log);
  log(`published ${first.join(' ')}`);
  const user = await runsQuickStart(site, '@raft');
  for (const manager of ['npm', 'pnpm', 'yarn']) await runsAllOfReadme(site, manager);
  log("the README's programs run with npm, pnpm and Yarn");

  await user.run('npm install @raft/discovery-dns @raft/transport-tcp @raft/adapters');
  const before = installed(user);
  appendFileSync(join(site.repository, 'packages/discovery-dns/src/index.ts'), "console.log('patched');\n");
  writeFileSync(join(site.repository, '.changeset/patch.md'), "---\n'@raft/discovery-dns': patch\n---\n\nA patch.\n");
  const patch = await release(owner, site, '@raft');
  match(patch.join(), /^@raft\/discovery-dns@[\d.]+$/);
  match(readFileSync(join(site.repository, 'packages/discovery-dns/CHANGELOG.md'), 'utf8'), /A patch\./);
  await user.run('npm update --prefer-online');
  deepStrictEqual(
    installed(user).filter((one) => !before.includes(one)),
    patch,
  );
  match(await runDnsQuickStart(user), /patched\nhello/);
  log(`${patch} alone was published, and works with the other packages`);

  const patched = installed(user);
  const current = await installProjects(site, 'current', [quickStart, [...quickStart, 'core', 'kv', 'adapters']]);
  // The next assembly does not load with this core.
  appendFileSync(join(site.repository, 'packages/core/src/index.ts'), 'export const next = 1;\n');
  appendFileSync(join(site.repository, 'packages/node/src/index.ts'), "export { next } from '@raft/core';\n");
  writeFileSync(join(site.repository, '.changeset/minor.md'), "---\n'@raft/core': minor\n---\n\nA feature.\n");
  const minor = await release(owner, site, '@raft');
  deepStrictEqual(
    minor.map((one) => one.split(/[/@]/)[2]).sort(),
    ['cli', 'config', 'core', 'node'],
    'only the assemblies follow the core',
  );
  deepStrictEqual(
    minor.filter((one) => !one.endsWith('.0')),
    [],
    'a patch must not bring a new core',
  );
  await checkUpdates(site, current, log);
  await user.run('npm install --prefer-online @raft/node@latest');
  const updated = installed(user).filter((one) => !patched.includes(one));
  ok(
    updated.some((one) => one.startsWith('@raft/core@')),
    updated.join(),
  );
  deepStrictEqual(
    updated.filter((one) => !minor.includes(one)),
    [],
  );
  await runQuickStart(user);
  match(await runDnsQuickStart(user), /hello/);
  await user.run(`node --input-type=module -e "import '@raft/adapters'"`);
  await runClient(user, join(site.repository, 'packages/cli/dist/cli.js'));
  checkContents(user);
  log(`${minor} were published, and work with the other packages`);

  deepStrictEqual((await release(owner, site, '@acme')).length, packages.size);
  await runsQuickStart(site, '@acme');
  log("the README's programs run under another scope");

  // What the release wrote must pass the checkout's own checks.
  const lint = 'node_modules/.bin/biome check package.json packages/*/package.json';
  await owner.run(`${lint} && node_modules/.bin/vitest run tooling/test/packaging`, site.repository);
  return { passed: true, first, patch, minor };
}

/**
 * A registry that forwards nothing and lets anyone publish.
 * @param {Project} owner
 * @param {Site} site
 */
async function startRegistry(owner, site) {
  const { host } = new URL(site.registry);
  const config = { storage: 'storage', listen: host, packages: { '**': { access: '$all', publish: '$all' } } };
  owner.write('verdaccio.json', JSON.stringify({ ...config, max_body_size: '50mb', web: { enable: false } }));
  owner.write('user.npmrc', `registry=${site.registry}\n//${host}/:_authToken=anyone\n`);
  const server = owner.start('verdaccio --config ./verdaccio.json');
  // Its own line shows that no other server has taken the port.
  await server.prints(/http address/);
  return server;
}

/** The start of a command that has none of this machine's npm settings or logins. @param {Project} owner */
function withoutSettings({ env, folder }) {
  const settings = Object.keys(env).filter((name) => /^npm_config_/i.test(name));
  const files = `npm_config_userconfig=${folder}/user.npmrc npm_config_globalconfig=${folder}/none`;
  return `env ${settings.map((name) => `-u '${name}'`).join(' ')} ${files}`;
}

/** Publishes the packages of a built checkout, as its own scripts make them. @param {Project} owner @param {Site} site @param {string} checkout */
async function publishCheckout(owner, { registry }, checkout) {
  /** @type {typeof import('../../scripts/lib/publishing.mjs')} */
  const { inPublishingOrder, stage } = await import(
    pathToFileURL(join(checkout, 'tooling/scripts/lib/publishing.mjs')).href
  );
  for (const source of inPublishingOrder()) {
    stage(source, join(owner.folder, 'staged', source.folder), '@raft');
    await owner.run(`${withoutSettings(owner)} npm publish ./staged/${source.folder} --@raft:registry=${registry}`);
  }
}

/**
 * Commits the copy and releases it. Resolves with what was published.
 * @param {Project} owner
 * @param {Site} site
 * @param {string} scope
 */
async function release(owner, { repository, registry }, scope) {
  await owner.run(`${commit} && npm run build`, repository);
  const command = `${withoutSettings(owner)} npm run release -- --scope ${scope}`;
  const target = /^registry: (.*)/m.exec(await owner.run(`${command} --dry-run`, repository))?.[1];
  if (target !== registry) throw new Error(`npm would publish to ${target}, not to ${registry}. Remove .npmrc.`);
  return [...((await owner.run(command, repository)).match(/(?<=^\+ )\S+/gm) ?? [])];
}

/** @param {Site} site @param {string} scope */
async function runsQuickStart(site, scope) {
  const user = new Project(site, scope.slice(1));
  user.scope = scope;
  appendFileSync(join(user.folder, '.npmrc'), `${scope}:registry=${site.registry}\n`);
  await user.run(`npm install ${scope}/node ${scope}/coordination`);
  await runQuickStart(user);
  return user;
}

/** @param {Site} site @param {string} manager */
async function runsAllOfReadme(site, manager) {
  const user = new Project(site, `readme-${manager}`);
  await user.prepareFor(manager);
  const names = ['core', 'transport-tcp', 'storage-sqlite', ...quickStart].map((name) => `@raft/${name}`);
  await user.run(`${manager} add ${manager === 'pnpm' ? '--allow-build=protobufjs' : ''} ${names.join(' ')}`);
  checkContents(user);
  await runAllOfReadme(user);
}

/** The project's packages of ours, as `name@version`. @param {Project} user */
function installed(user) {
  const lock = JSON.parse(readFileSync(join(user.folder, 'package-lock.json'), 'utf8'));
  const ours = Object.keys(lock.packages).filter((path) => /@raft\/[^/]+$/.test(path));
  return ours.map((path) => `${path.replace('node_modules/', '')}@${lock.packages[path].version}`);
}

/** Three nodes that find each other through a real DNS server, as the package's README has them. @param {Project} user */
async function runDnsQuickStart(user) {
  const readme = readFileSync(join(user.folder, 'node_modules/@raft/discovery-dns/README.md'), 'utf8');
  const block = (/** @type {string} */ language) => readme.split(`\`\`\`${language}\n`)[1]?.split('\n```')[0] ?? '';
  const [dns, ports] = [await startService('dns'), await freePorts(3)];
  try {
    await serveRecords(
      dns,
      block('zone')
        .replace(/700(\d)/g, (_, n) => String(ports[n - 1]))
        .split('\n'),
    );
    user.writeProgram('dns.mts', block('ts'));
    return await user.run(`DNS_SERVER=${dns.url} PORTS=${ports} node dns.mts`);
  } finally {
    await dns.stop();
  }
}
