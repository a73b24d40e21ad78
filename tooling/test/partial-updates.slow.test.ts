import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { delimiter, join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { outputOf } from '../processes/command.mjs';
import { packages } from '../scripts/lib/packages.mjs';
import { writeTarballs } from '../scripts/lib/tarballs.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { newFolder } from '../vitest/folders.ts';

vi.setConfig({ testTimeout: 240_000, hookTimeout: 120_000 });

const base = packages.get('@raft/base');
const kv = packages.get('@raft/kv');
const inVersion = (source, version) => ({ ...source, manifest: { ...source.manifest, version } });
const vendor = newFolder();
const tarball = (name, version) => join(vendor, `raft-${name}-${version}.tgz`);

beforeAll(async () => {
  for (const version of ['98.0.0', '99.0.0']) {
    await writeTarballs(vendor, [inVersion(base, version), inVersion(kv, version)]);
  }
});

/** A project whose only registry has no package, and records the names of ours that it is asked for. */
async function newProject() {
  const asked: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    if (url.includes('raft')) asked.push(url);
    response.writeHead(404).end('{}');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const registry = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const cwd = join(newFolder(), 'shop');
  mkdirSync(cwd);
  writeFileSync(join(cwd, 'package.json'), '{ "name": "shop" }');
  writeFileSync(join(cwd, '.npmrc'), `registry=${registry}\n@raft:registry=${registry}\naudit=false\n`);
  const env = {
    PATH: [join(root, 'node_modules/.bin'), process.env.PATH].join(delimiter),
    npm_config_registry: registry,
    npm_config_local_prefix: undefined,
  };
  const run = (file: string, ...args: string[]) => outputOf(file, args, { cwd, env });
  const program = "console.log(typeof (await import('@raft/kv')).KvClient)";
  const expectToLoad = async () => {
    expect(asked).toEqual([]);
    expect(await run(process.execPath, '--input-type=module', '-e', program)).toContain('function');
  };
  return { cwd, asked, run, expectToLoad };
}

describe.each([
  { manager: 'npm', later: ['install', 'ci', 'update'] },
  { manager: 'pnpm', later: ['install', 'update'] },
])('with $manager', ({ manager, later }) => {
  test('one newer or older tarball leaves a project that loads, and no registry is asked', async () => {
    const { run, expectToLoad } = await newProject();
    await run(manager, 'add', tarball('base', '98.0.0'), tarball('kv', '98.0.0'));
    for (const file of [tarball('kv', '99.0.0'), tarball('base', '99.0.0'), tarball('kv', '98.0.0')]) {
      await run(manager, 'add', file);
      await expectToLoad();
    }
    for (const command of later) {
      await run(manager, command);
      await expectToLoad();
    }
  });

  test('a tarball without base asks no registry, and names base when it is loaded', async () => {
    const { run, asked, expectToLoad } = await newProject();
    await run(manager, 'add', tarball('kv', '99.0.0'));
    expect(asked).toEqual([]);
    await expect(expectToLoad()).rejects.toThrow("Cannot find package '@raft/base'");
  });
});

test('`npm run pack` gives a project without the engine a manifest that npm can install again', async () => {
  const { cwd, run, expectToLoad } = await newProject();
  await run(process.execPath, join(root, 'tooling/scripts/pack.mjs'), cwd, 'kv');
  for (const command of ['ci', 'update']) {
    await run('npm', command);
    await expectToLoad();
  }
  expect(readFileSync(join(cwd, 'package.json'), 'utf8')).not.toContain('@raft/core');
});
