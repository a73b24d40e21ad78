import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { delimiter, join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { outputOf } from '../processes/command.mjs';
import { copyPackage, packages } from '../scripts/lib/packages.mjs';
import { tarballFields, writeTarballs } from '../scripts/lib/tarballs.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { newFolder } from '../vitest/folders.ts';

vi.setConfig({ testTimeout: 240_000, hookTimeout: 120_000 });

const core = packages.get('@raft/core');
const kv = packages.get('@raft/kv');
const inVersion = (source, version) => ({ ...source, manifest: { ...source.manifest, version } });
const vendor = newFolder();
const tarball = (name, version) => join(vendor, `raft-${name}-${version}.tgz`);

beforeAll(async () => {
  for (const version of ['98.0.0', '99.0.0']) {
    await writeTarballs(vendor, [inVersion(core, version), inVersion(kv, version)]);
  }
  // Up to 0.6.0, a tarball had a range for the core.
  const fields = { ...tarballFields(kv), peerDependencies: { '@raft/core': '~0.1.0' } };
  copyPackage(inVersion(kv, '0.1.0'), join(vendor, 'package'), fields);
  await outputOf('tar', ['-czf', tarball('kv', '0.1.0'), 'package'], { cwd: vendor });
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
    await run(manager, 'add', tarball('core', '98.0.0'), tarball('kv', '98.0.0'));
    for (const file of [tarball('kv', '99.0.0'), tarball('core', '99.0.0'), tarball('kv', '98.0.0')]) {
      await run(manager, 'add', file);
      await expectToLoad();
    }
    for (const command of later) {
      await run(manager, command);
      await expectToLoad();
    }
  });

  test('a tarball without the core asks no registry, and names the core when it is loaded', async () => {
    const { run, asked, expectToLoad } = await newProject();
    await run(manager, 'add', tarball('kv', '99.0.0'));
    expect(asked).toEqual([]);
    await expect(expectToLoad()).rejects.toThrow("Cannot find package '@raft/core'");
  });
});

test('after `npm run pack`, a tarball with a range for another core does not remove the core', async () => {
  const { cwd, run, expectToLoad } = await newProject();
  await run(process.execPath, join(root, 'tooling/scripts/pack.mjs'), cwd, 'kv');
  for (const args of [['ci'], ['add', tarball('kv', '0.1.0')], ['update'], ['add', tarball('core', '99.0.0')]]) {
    await run('npm', ...args);
    await expectToLoad();
  }
});
