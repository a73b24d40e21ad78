import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import getReleasePlan from '@changesets/get-release-plan';
import { KvStateMachine } from '@raft/kv';
import { describe, expect, onTestFinished, test } from 'vitest';
import { FeatureLevel } from '../../packages/core/src/log/feature-level.ts';
import { isEmbeddedLibrary } from '../scripts/lib/embedded.mjs';
import { embeddedPage } from '../scripts/lib/embedded-list.mjs';
import { copyPackage, exportedFile, packages, publishedRange } from '../scripts/lib/packages.mjs';
import { inspectProject, installArguments, rejectSecondTarball, withPeers } from '../scripts/lib/project-install.mjs';
import { inPublishingOrder, inScope } from '../scripts/lib/publishing.mjs';
import { tarballFields } from '../scripts/lib/tarballs.mjs';
import { followMinorVersions, newRequirements } from '../scripts/lib/versions.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { printedLines } from '../verify/install/manual.mjs';
import { readmeOf } from '../verify/install/readmes.mjs';
import { newFolder } from '../vitest/folders.ts';
import { blocksIn } from './manual/pages.ts';

const all = [...packages.values()];
const isOurs = (name: string) => name.startsWith('@raft/');
const rangesOf = ({ manifest }) => ({ ...manifest.dependencies, ...manifest.peerDependencies });
const rootManifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

test.each([...packages])(
  'the tarball of %s sends no package manager to a registry for a package of ours',
  (_, source) => {
    const { dependencies, bundleDependencies, peerDependencies, peerDependenciesMeta } = tarballFields(source);
    expect(Object.keys(dependencies).filter(isOurs).sort()).toEqual(bundleDependencies.toSorted());
    expect(Object.keys(peerDependencies).filter(isOurs)).toEqual([]);
    expect(bundleDependencies.filter((name) => ['@raft/base', '@raft/core'].includes(name))).toEqual([]);
    const beside = ['@raft/base', '@raft/core'].filter((name) => name in rangesOf(source));
    for (const name of beside) expect(peerDependenciesMeta[name]).toEqual({ optional: true });
  },
);

test.each([...packages])(
  'no optional peer of %s can fail an install, whatever version the project has',
  (_, source) => {
    for (const { peerDependencies = {}, peerDependenciesMeta = {} } of [source.manifest, tarballFields(source)]) {
      const optional = Object.entries(peerDependencies).filter(
        ([name]) => name in peerDependenciesMeta && !isOurs(name),
      );
      expect(optional.filter(([, range]) => range !== '*')).toEqual([]);
    }
  },
);

test('SECURITY.md links the list of embedded libraries', () => {
  expect(readFileSync(join(root, 'SECURITY.md'), 'utf8')).toContain(`(${embeddedPage})`);
});

test.each([...packages])('%s names its files without patterns, which packing would not copy', (_, { manifest }) => {
  expect(manifest.files.filter((name) => !name.startsWith('!') && /[*?{]/.test(name))).toEqual([]);
});

test.each([...packages])('the README of %s names the packages that its quick start imports', (_, source) => {
  const { names, program = '' } = readmeOf(source);
  const imported = [...program.matchAll(/ from '(?!node:)((?:@[\w-]+\/)?[\w-]+)/g)].map(([, name]) => name);
  expect(names).toEqual(expect.arrayContaining(imported));
});

test('a shipped README names the pages that are not shipped, and does not link to them', () => {
  const folder = newFolder();
  copyPackage(packages.get('@raft/coordination'), folder);
  const readme = readFileSync(join(folder, 'README.md'), 'utf8');
  expect(readme).toContain('install (`docs/guides/install.md`)');
  expect(readme).not.toMatch(/\]\((?!https:|#)/);
});

test('every page installs with the lines that `verify -- install` runs', () => {
  const tested = readFileSync(join(root, 'docs/guides/install.md'), 'utf8') + printedLines('by hand');
  const lines = blocksIn('sh').flatMap(
    ({ code }) => code.match(/^(npm install|pnpm add) (.*\\\n)*.*(raft-|git\+).*$/gm) ?? [],
  );
  expect(lines.length).toBeGreaterThanOrEqual(3);
  expect(lines.filter((line) => !tested.includes(`${line}\n`))).toEqual([]);
});

describe('the root package, which a git URL installs,', () => {
  test('depends on what the packages need, in the same ranges', () => {
    const needed = all
      .flatMap(({ manifest: { dependencies, peerDependencies = {}, peerDependenciesMeta = {} } }) => [
        ...Object.entries(dependencies ?? {}),
        ...Object.entries(peerDependencies).filter(([name]) => !(name in peerDependenciesMeta)),
      ])
      .filter(([name]) => !isOurs(name))
      // @raft/node narrows this range, so that its own copy is never newer than that of the application's SDK.
      .map(([name, range]) => [name, name === '@opentelemetry/api' ? range.replace('~', '^') : range]);
    expect(new Set(Object.entries(rootManifest.dependencies).map(String))).toEqual(new Set(needed.map(String)));
  });

  test('exports every entry point of every package', () => {
    for (const { folder, manifest } of all) {
      for (const entry of Object.keys(manifest.publishConfig.exports).filter((name) => name !== './package.json')) {
        const subpath = `${folder}${entry.slice(1)}`;
        const target = rootManifest.exports[`./${subpath}`] ?? rootManifest.exports['./*'].replace('*', subpath);
        expect(target).toBe(`./dist/${exportedFile(`@raft/${subpath}`)}`);
      }
    }
  });

  test('has the version of the core', () => {
    expect(rootManifest.version).toBe(packages.get('@raft/core').manifest.version);
  });
});

describe('installing into a project', () => {
  test('adds the required peers, and lets pnpm run the install scripts that they need', () => {
    const sources = withPeers(['node', '@raft/coordination']);
    expect(sources.map(({ folder }) => folder)).toEqual(['base', 'core', 'kv', 'node', 'coordination']);
    expect(installArguments('pnpm', sources)).toEqual(['add', '--allow-build=protobufjs']);
  });

  test('gives a client and the adapters none of the engine', () => {
    const sources = withPeers(['client', 'adapters']);
    expect(sources.map(({ folder }) => folder)).toEqual(['base', 'client', 'kv', 'coordination', 'adapters']);
    expect(sources.flatMap((source) => tarballFields(source).bundleDependencies)).toEqual([]);
  });

  test.each([
    ['npm', {}],
    ['pnpm', { 'apps/shop/pnpm-lock.yaml': '' }],
    ['pnpm', { 'pnpm-workspace.yaml': '' }],
    ['pnpm', { 'apps/shop/package.json': { devEngines: { packageManager: { name: 'pnpm' } } } }],
    ['yarn', { 'package.json': { workspaces: ['apps/*'] }, 'yarn.lock': '' }],
    ['yarn', { 'package.json': { workspaces: ['apps/*'], packageManager: 'yarn@4.1.0' } }],
    ['bun', { 'apps/shop/bun.lock': '' }],
    ['npm', { 'apps/shop/package.json': { packageManager: 'npm@11.0.0' }, 'apps/shop/pnpm-lock.yaml': '' }],
    ['npm', { 'pnpm-workspace.yaml': '', 'apps/shop/package-lock.json': '' }],
    ['npm', { 'package.json': {}, 'yarn.lock': '' }],
  ])('finds %s from %j', (manager, files) => {
    const folder = newFolder();
    for (const [name, content] of Object.entries({ 'apps/shop/package.json': {}, ...files })) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), JSON.stringify(content));
    }
    expect(inspectProject(join(folder, 'apps/shop')).manager).toBe(manager);
  });

  test.each(['yarn', 'bun'])('declines %s where it would ask a registry for our packages', (manager) => {
    expect(() => installArguments(manager, withPeers(['transport-tcp']))).toThrow('Use npm or pnpm');
    expect(installArguments(manager, withPeers(['kv']))).toEqual(['add']);
  });

  test('declines a second tarball of a package in an npm workspace, and updates the first', () => {
    const folder = newFolder();
    const write = (name, content) => writeFileSync(join(folder, name), JSON.stringify(content));
    mkdirSync(join(folder, 'shop'));
    write('package.json', { workspaces: ['*'] });
    write('package-lock.json', { packages: { '': {}, shop: {}, deleted: {} } });
    write('shop/package.json', { dependencies: { '@raft/node': 'file:vendor/raft-node-0.4.0.tgz' } });
    const install = (member) => () => rejectSecondTarball(join(folder, member), withPeers(['node']));
    expect(install('mail')).toThrow('shop has @raft/node already');
    expect(install('.')).toThrow('shop has @raft/node already');
    expect(install('shop')).not.toThrow();
  });

  test('rejects an unknown package, and a directory that is no project', () => {
    expect(() => withPeers(['locks'])).toThrow('Choose from: adapters');
    expect(() => inspectProject(join(root, 'docs'))).toThrow('npm init -y');
  });
});

test.each([...packages])(
  '%s admits later versions or patches of our packages, and installs no embedded library',
  (_, { manifest }) => {
    const ranges = Object.entries({ ...manifest.dependencies, ...manifest.peerDependencies });
    expect(
      ranges.filter(([name, range]) => isOurs(name) && !/^(>=|~)[\d.]+$/.test(publishedRange(name, range))),
    ).toEqual([]);
    expect(ranges.filter(([name]) => isEmbeddedLibrary(name))).toEqual([]);
  },
);

describe('a release', () => {
  function setRange(name: string, field: string, needed: string, range: string): void {
    const ranges = packages.get(name).manifest[field];
    const before = ranges[needed];
    ranges[needed] = range;
    onTestFinished(() => void Object.assign(ranges, { [needed]: before }));
  }

  test('publishes each package after those that it needs', () => {
    const order = inPublishingOrder().map(({ manifest }) => manifest);
    expect(order).toHaveLength(all.length);
    for (const [index, { dependencies, peerDependencies }] of order.entries()) {
      const needed = Object.keys({ ...dependencies, ...peerDependencies }).filter(isOurs);
      expect(order.slice(0, index).map(({ name }) => name)).toEqual(expect.arrayContaining(needed));
    }
  });

  test('of a minor version is a minor one of each package that brings it along', () => {
    const releases = [
      { name: '@raft/storage-sqlite', type: 'minor' },
      { name: '@raft/node', type: 'patch' },
    ];
    followMinorVersions(releases);
    const typeOf = (folder) => releases.find(({ name }) => name === `@raft/${folder}`)?.type;
    expect(['node', 'cli', 'core', 'storage-lmdb'].map(typeOf)).toEqual(['minor', 'minor', undefined, undefined]);
  });

  test('keeps one version for the map and coordination, if only one of them needs the next base', () => {
    setRange('@raft/kv', 'dependencies', '@raft/base', 'workspace:>=0.1.0');
    setRange('@raft/coordination', 'dependencies', '@raft/base', 'workspace:^');
    const releases = [{ name: '@raft/base', type: 'minor' }];
    followMinorVersions(releases);
    const [kv, coordination] = ['@raft/kv', '@raft/coordination'].map((one) =>
      releases.find(({ name }) => name === one),
    );
    expect(kv).toMatchObject({ type: 'minor', newVersion: coordination.newVersion });
  });

  // For each format, the minor version that introduces it. A new format needs a new entry, and a `minor` changeset.
  test.each([
    [
      '@raft/kv',
      new KvStateMachine().version,
      { 4: '0.3', 5: '0.4', 6: '0.5', 7: '0.6', 8: '0.7', 9: '0.14', 10: '0.15' },
    ],
    ['@raft/core', Math.max(...Object.values(FeatureLevel)), { 4: '0.2', 5: '0.5' }],
  ])('of a patch of %s brings no new format', async (name, format, introduced) => {
    const planned = (await getReleasePlan(root)).releases.find((release) => release.name === name);
    const version = planned?.newVersion ?? packages.get(name).manifest.version;
    expect(version.localeCompare(introduced[format], 'en', { numeric: true })).toBe(1);
  });

  test('under another scope renames modules, and nothing that two builds must agree on', () => {
    const modules = `import '@raft/core/storage'; require("@raft/cli/package.json");`;
    const shared = "Symbol.for('@raft/core/RaftError'); lock(`@raft/storage-postgres raft`);";
    expect(inScope('@acme', 'index.js', modules + shared)).toBe(modules.replaceAll('@raft', '@acme') + shared);
  });

  test('says in a changelog which new versions a package needs, unless its range is open', () => {
    const names = ['@raft/core', '@raft/config', '@raft/storage-lmdb'];
    setRange('@raft/storage-lmdb', 'peerDependencies', '@raft/core', 'workspace:>=0.2.0');
    setRange('@raft/config', 'peerDependencies', '@raft/storage-lmdb', 'workspace:>=0.2.0');
    expect(newRequirements(names.map((name) => ({ name, type: 'minor', newVersion: '0.9.0' })))).toMatchObject([
      { releases: [{ name: '@raft/config' }], summary: 'Needs `@raft/core` 0.9.0.' },
    ]);
  });

  test('outdates no file name in the manual', () => {
    const commands = blocksIn('sh').filter(({ code }) => /\d\.tgz/.test(code));
    expect(commands.map(({ place }) => place)).toEqual([]);
  });
});
