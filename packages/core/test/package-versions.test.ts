import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { checkProject } from '../src/util/package-versions.js';

const on = (core, kv = core) => ({ dependencies: { '@raft/core': `~${core}`, '@raft/kv': `~${kv}` } });
const from = (core) => ({ peerDependencies: { '@raft/core': `>=${core}` } });

function project(packages, named = Object.keys(packages)) {
  const folder = newFolder();
  for (const [name, fields] of Object.entries(packages)) {
    const path = join(folder, 'node_modules/@raft', name);
    mkdirSync(path, { recursive: true });
    writeFileSync(join(path, 'package.json'), JSON.stringify({ name: `@raft/${name}`, version: '0.9.0', ...fields }));
  }
  const dependencies = Object.fromEntries(named.map((name) => [`@raft/${name}`, '*']));
  writeFileSync(join(folder, 'package.json'), `\ufeff${JSON.stringify({ dependencies })}`);
  mkdirSync(join(folder, 'dist'));
  writeFileSync(join(folder, 'dist/main.js'), '');
  return join(folder, 'dist/main.js');
}

test.each([
  ['@raft/coordination', { node: on('0.10.0'), coordination: on('0.9.0') }],
  ['@raft/node', { node: on('0.9.0'), coordination: on('0.9.0', '0.10.0') }],
  ['@raft/core and @raft/kv', { core: {}, kv: {}, node: on('1.0.0') }],
  ['@raft/node', { node: on('0.9.0'), 'storage-lmdb': from('0.10.0') }],
  ['@raft/coordination', { node: on('0.5.0'), coordination: { peerDependencies: on('0.4.0').dependencies } }],
])('a start says to update %s', (outdated, packages) => {
  expect(() => checkProject([project(packages)])).toThrow(`Update ${outdated}, `);
});

test.each([
  ['other patches', { core: {}, node: on('0.9.3'), coordination: on('0.9.1') }],
  ['an old store', { node: on('0.9.0'), 'storage-lmdb': from('0.2.0') }],
  ['a newer command', { node: on('0.9.0'), cli: on('0.10.0') }],
  ['a package that it does not name', { node: on('0.9.0'), coordination: on('0.10.0') }, ['node']],
  ['a package that is not installed', { node: on('0.9.0') }, ['node', 'testing']],
])('a project starts with %s', (_, packages, named = undefined) => {
  expect(() => checkProject([project(packages, named)])).not.toThrow();
});

test("the working directory counts only if the entry file's project has none of our packages", () => {
  const mixed = project({ node: on('0.10.0'), coordination: on('0.9.0') });
  expect(() => checkProject([project({}), mixed])).toThrow('too old');
  expect(() => checkProject([join(mixed, 'missing'), mixed])).toThrow('too old');
  expect(() => checkProject([project({ node: on('0.9.0') }), mixed])).not.toThrow();
});
