// @module-tag variant

import { execFile } from 'node:child_process';
import { cp, mkdir, readFile, realpath, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Config } from '@raft/config';
import { expect, it } from 'vitest';
import { temporaryDirectory } from './support/files.js';

const packageDirectory = fileURLToPath(new URL('..', import.meta.url));

/** A project that has only the built config package and its dependencies installed. */
async function project(): Promise<string> {
  const directory = temporaryDirectory();
  const modules = join(directory, 'node_modules');
  await mkdir(join(modules, '@raft'), { recursive: true });
  for (const part of ['package.json', 'dist']) {
    await cp(join(packageDirectory, part), join(modules, '@raft/config', part), { recursive: true });
  }
  for (const name of ['@raft/base', '@raft/core', 'yaml', 'zod']) {
    await symlink(await realpath(join(packageDirectory, 'node_modules', name)), join(modules, name), 'junction');
  }
  return directory;
}

/** The output of creating a node in that project. */
async function rejectionOf(config: Config, create = 'createNode', given?: string, before = ''): Promise<string> {
  const directory = given ?? (await project());
  const program = `
    import { ${create} } from '@raft/config';
    ${before}
    try {
      await ${create}(${JSON.stringify(config)}, { stateMachine: {}, env: {} });
    } catch ({ code, message }) {
      console.log(code, message);
    }
  `;
  await writeFile(join(directory, 'program.mjs'), program);
  return (await promisify(execFile)(process.execPath, ['program.mjs'], { cwd: directory })).stdout;
}

it('a missing package is reported with a link to the installation guide', async () => {
  const observability = { metrics: { enabled: false } };
  const refusal = await rejectionOf({
    node_id: 'a',
    bind_addr: 'localhost',
    storage: { type: 'boltdb' },
    admin_api: { enabled: false },
    observability,
  });
  expect(refusal).toContain('RAFT_INVALID_CONFIG "transport.type: grpc" needs @raft/transport-grpc');
  expect(refusal).toMatch(/install\.md#from-tarballs to install @raft\/transport-grpc @raft\/storage-lmdb\n$/);
});

it('the README names, and the CLI depends on, the packages that the defaults need', async () => {
  const [, missing = ''] = /to install (.+)/.exec(await rejectionOf({ node_id: 'a', bind_addr: 'localhost' }))!;
  const readme = await readFile(join(packageDirectory, 'README.md'), 'utf8');
  const named = readme.slice(0, readme.indexOf('## Quick start')).match(/@[\w-]+\/[\w-]+/g);
  const { dependencies } = JSON.parse(await readFile(join(packageDirectory, '../cli/package.json'), 'utf8'));
  for (const names of [named, Object.keys(dependencies)]) {
    expect(names).toEqual(expect.arrayContaining(missing.split(' ')));
  }
});

it('a tool that opens the storage gets the same report', async () => {
  expect(await rejectionOf({ node_id: 'a' }, 'createStorage')).toContain('to install @raft/storage-sqlite\n');
});

it("a package that Yarn's Plug'n'Play does not provide gets the same report", async () => {
  const directory = await project();
  const name = '@raft/storage-lmdb';
  const ofYarn = `@raft/config tried to access ${name} (a peer dependency) but it isn't provided by your application`;
  await mkdir(join(directory, 'node_modules', name));
  await writeFile(join(directory, 'node_modules', name, 'index.js'), `throw new Error("${ofYarn}");`);
  const report = await rejectionOf({ node_id: 'a', storage: { type: 'lmdb' } }, 'createStorage', directory);
  expect(report).toMatch(/^RAFT_INVALID_CONFIG .* needs @raft\/storage-lmdb/);
});

it("so does one whose error comes from the thread of a module hook, as Yarn's does", async () => {
  const directory = await project();
  const hook = `export function resolve(name, context, next) {
    if (name !== '@raft/storage-lmdb') return next(name, context);
    throw new Error('@raft/config tried to access ' + name + ' (a peer dependency)');
  }`;
  await writeFile(join(directory, 'hook.mjs'), hook);
  const register = "(await import('node:module')).register('./hook.mjs', import.meta.url);";
  const report = await rejectionOf({ node_id: 'a', storage: { type: 'lmdb' } }, 'createStorage', directory, register);
  expect(report).toMatch(/^RAFT_INVALID_CONFIG .* needs @raft\/storage-lmdb/);
});
