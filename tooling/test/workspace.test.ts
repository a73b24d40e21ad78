import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { hasOnlyVariants, repeatableFiles, testFiles } from '../scripts/lib/test-files.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { sourcesIn } from '../vitest/sources.ts';

const packages = membersOf('packages');
const apps = membersOf('apps');

function membersOf(folder: string): string[] {
  return readdirSync(join(root, folder))
    .map((name) => `${folder}/${name}`)
    .filter((path) => existsSync(join(root, path, 'package.json')));
}

const folderByName = new Map([...packages, ...apps].map((folder) => [manifestOf(folder).name, folder]));

const sources = sourcesIn('src');

describe.each(packages)('%s', (folder) => {
  const manifest = manifestOf(folder);

  test('has the skeleton of every package', () => {
    expect(manifest).toMatchObject({
      license: 'Apache-2.0',
      type: 'module',
      sideEffects: false,
      engines: { node: '>=26' },
      description: expect.any(String),
      publishConfig: { access: 'public' },
    });
    for (const file of ['README.md', 'src/index.ts', 'tsconfig.json', 'vitest.config.ts']) {
      expect(existsSync(join(root, folder, file)), `${folder}/${file}`).toBe(true);
    }
  });

  test('exports its sources to the workspace and only its build to the world', () => {
    const exported = Object.entries(manifest.exports ?? {});
    const entries = exported.filter(([, target]) => typeof target === 'object');
    expect(entries.length).toBeGreaterThan(0);
    const published: Record<string, unknown> = Object.fromEntries(exported);
    expect(published).toHaveProperty(['./package.json'], './package.json');
    for (const [entry, target] of entries as [string, Record<string, string>][]) {
      const { '@raft/source': source, ...built } = target;
      expect(Object.keys(target)).toEqual(['@raft/source', 'types', 'default']);
      expect(existsSync(join(root, folder, source ?? '')), `${entry} → ${source}`).toBe(true);
      const stem = source?.replace('./src/', './dist/').replace(/\.ts$/, '');
      expect(built).toEqual({ types: `${stem}.d.ts`, default: `${stem}.js` });
      published[entry] = built;
    }
    expect(manifest.publishConfig?.exports).toEqual(published);
  });

  test('has no bounded range on a peer, which npm could not update', () => {
    expect(Object.values(manifest.peerDependencies ?? {})).not.toContain('workspace:~');
  });

  test("passes on the peers of its dependencies, which Yarn's Plug'n'Play would otherwise not provide", () => {
    const { dependencies = {}, peerDependencies = {} } = manifest;
    const peers = foldersOf(dependencies).flatMap((inner) => Object.keys(manifestOf(inner).peerDependencies ?? {}));
    expect(peers.filter((name) => !(name in dependencies || name in peerDependencies))).toEqual([]);
  });

  test('has open ranges, except that an assembly pins its parts, coordination its map, and a user of its internals base', () => {
    const { name, dependencies = {} } = manifest;
    const isAssembly = ['@raft/node', '@raft/config', '@raft/cli'].includes(name);
    const ours = Object.keys(dependencies).filter((one) => one.startsWith('@raft/'));
    const mayPin = isAssembly || name === '@raft/coordination';
    const pinsBase = sources.some(
      ({ path, text }) => path.startsWith(`${folder}/`) && text.includes('@raft/base/internal'),
    );
    expect(ours.filter((one) => dependencies[one] === 'workspace:~')).toEqual(
      ours.filter((one) => (one === '@raft/base' ? pinsBase : mayPin)),
    );
    if (!isAssembly) expect(ours, 'the engine must be a peer').not.toContain('@raft/core');
    if (name === '@raft/core') expect(Object.keys(dependencies)).toEqual(['@raft/base']);
    if (name === '@raft/base') expect(dependencies).toEqual({});
  });
});

describe.each([...packages, ...apps])('%s', (folder) => {
  test('is part of the build and of the type-check', () => {
    // The dashboard is only bundled, so the build does not check its types.
    expect(referencesOf(folder === 'apps/dashboard' ? 'tsconfig.check.json' : 'tsconfig.json')).toContain(folder);
  });

  test('refers in its tsconfig.json to the packages that it depends on', () => {
    const { dependencies, peerDependencies, devDependencies } = manifestOf(folder);
    // A peer that is only passed on is not imported, and so is no development dependency.
    const imported = foldersOf(peerDependencies ?? {}).filter((peer) =>
      foldersOf(devDependencies ?? {}).includes(peer),
    );
    const used = [...foldersOf(dependencies ?? {}), ...imported];
    const allowed = foldersOf({ ...dependencies, ...peerDependencies, ...devDependencies });
    const built = referencesOf(`${folder}/tsconfig.json`);
    expect(built).toEqual(expect.arrayContaining(used));
    expect(allowed).toEqual(expect.arrayContaining(built));
  });
});

test('no file of the root names a package registry', () => {
  const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard', '--', ':(glob)*'], {
    cwd: root,
    encoding: 'utf8',
  });
  for (const file of files.split('\n').filter((name) => name !== '' && existsSync(join(root, name)))) {
    expect(readFileSync(join(root, file), 'utf8'), file).not.toMatch(/registry\.|\btarball:/);
  }
});

test('every slow file that is listed as repeatable exists', () => {
  expect(repeatableFiles.filter((file) => !testFiles.includes(file))).toEqual([]);
});

// A worker receives Vitest's replies through these. If it loses one, all tests pass and the run never ends.
test('no test file replaces nextTick or emit of its own process', () => {
  const replaces = /\(\s*process,\s*'(?:nextTick|emit)'|\bprocess\.(?:nextTick|emit) = /;
  const files = testFiles.filter((file) => replaces.test(readFileSync(join(root, file), 'utf8')));
  expect(files, 'move that code to a program, and run it in a child process').toEqual([]);
});

function manifestOf(folder: string) {
  return JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8'));
}

function referencesOf(file: string): string[] {
  const { references = [] } = JSON.parse(readFileSync(join(root, file), 'utf8')) as { references?: { path: string }[] };
  return references.map(({ path }) => relative(root, resolve(root, dirname(file), path)));
}

function foldersOf(dependencies: Record<string, string>): string[] {
  return Object.keys(dependencies).flatMap((name) => folderByName.get(name) ?? []);
}

test('every test file is either quick or slow, and every package has quick ones', { tags: ['variant'] }, () => {
  const linesOf = (file: string, args: string[], env = {}) =>
    execFileSync(file, args, { cwd: root, encoding: 'utf8', env: { ...process.env, ...env } }).match(/\S+$/gm);
  const listed = (RAFT_TESTS: string, ...filter: string[]) =>
    linesOf(process.execPath, ['node_modules/vitest/vitest.mjs', 'list', ...filter, '--filesOnly'], {
      RAFT_TESTS,
      RAFT_VARIANTS: '0',
    });
  const files = linesOf('git', ['ls-files', '-co', '--exclude-standard', '*.test.*[jt]s', '*.test.tsx']);
  const quick = listed('quick');
  const slow = listed('all', '.slow.test.ts', ...testFiles.filter(hasOnlyVariants));
  expect([...quick, ...slow].sort()).toEqual(files.filter((file) => existsSync(join(root, file))).sort());
  expect([...packages, ...apps].filter((folder) => !quick.some((file) => file.startsWith(`${folder}/`)))).toEqual([]);
});
