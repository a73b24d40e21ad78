import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { runCaptured } from '../processes/command.mjs';
import { familyOf, signal as send } from '../processes/family.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { newFolder } from '../vitest/folders.ts';

/** One package, with our build scripts. Its `hook.cjs` is not an input, and runs after Turbo has hashed the sources. */
function smallWorkspace() {
  const cwd = newFolder();
  const pathOf = (path: string) => join(cwd, 'packages/one', path);
  const write = (path: string, content: string | object) => {
    mkdirSync(dirname(pathOf(path)), { recursive: true });
    writeFileSync(pathOf(path), typeof content === 'string' ? content : JSON.stringify(content));
  };
  for (const path of ['tooling/scripts', 'tooling/processes', 'tooling/tsconfig', '.gitignore']) {
    cpSync(join(root, path), join(cwd, path), { recursive: true });
  }
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'));
  const turbo = JSON.parse(readFileSync(join(root, 'turbo.json'), 'utf8'));
  write('../../turbo.json', { ...turbo, tasks: { build: turbo.tasks.build } });
  write('../../package.json', { name: 'small', packageManager: 'npm@10.0.0', workspaces: ['packages/*'] });
  write('../../package-lock.json', { lockfileVersion: 3, packages: {} });
  write('../../.npmrc', 'update-notifier=false');
  const scripts = { build: 'node hook.cjs && node ../../tooling/scripts/build.mjs' };
  write('package.json', { name: 'one', type: 'module', scripts });
  write('tsconfig.json', { extends: '../../tooling/tsconfig/library.json', compilerOptions: { types: [] } });
  write('src/index.ts', 'export {};');
  const build = (hook = '', args: string[] = [], name = 'build') => {
    write('hook.cjs', `const fs = require('node:fs'); ${hook}`);
    const call = `import('./tooling/scripts/lib/build.mjs').then(({ ${name} }) => ${name}(${JSON.stringify(args)}))`;
    const program = `process.env.RAFT_SCRIPT_PID = process.pid; ${call}`;
    return runCaptured({ file: process.execPath, args: ['-e', program], cwd });
  };
  return { pathOf, write, build };
}

test.each([
  ['saved', "fs.writeFileSync('src/text.ts', 'export const edited = 1;')"],
  ['deleted', "fs.rmSync('src/text.ts')"],
])('a source that is %s during a build fails it, and leaves no trace once it is restored', async (_, edit) => {
  const { pathOf, write, build } = smallWorkspace();
  const clean = 'export const clean = 1;';
  write('src/text.ts', clean);
  expect(await build(edit)).toMatchObject({ code: 1, output: expect.stringContaining('changed during the build') });

  write('src/text.ts', clean);
  rmSync(pathOf('dist'), { recursive: true });
  expect(await build()).toMatchObject({ code: 0 });
  expect(readFileSync(pathOf('dist/text.js'), 'utf8')).toContain(clean);
});

test('generated sources and dates in the future do not fail a build', async () => {
  const { pathOf, build } = smallWorkspace();
  utimesSync(pathOf('src/index.ts'), new Date(), new Date(Date.now() + 3_600_000));
  expect(await build("fs.mkdirSync('src/generated')")).toMatchObject({ code: 0 });
});

test('a build goes on when its output is no longer read', async () => {
  const { pathOf, write } = smallWorkspace();
  write('hook.cjs', '');
  const program = "import('./tooling/scripts/lib/build.mjs').then(({ buildAloud }) => buildAloud([]))";
  const args = ['-c', '"$0" -e "$1" | true', process.execPath, program];
  const { output } = await runCaptured({ file: 'sh', args, cwd: pathOf('../..') });
  expect(output).not.toContain('EPIPE');
  expect(existsSync(pathOf('dist/index.js'))).toBe(true);
});

test('a forced build, as for a release, does not use the cache', async () => {
  const { build } = smallWorkspace();
  await build();
  expect(await build('process.exit(1)')).toMatchObject({ code: 0 });
  expect(await build('process.exit(1)', ['--force'])).toMatchObject({ code: 1 });
});

test.each([
  ['build', 'each process', 'SIGINT', 'was interrupted'],
  ['buildAloud', 'the script', 'SIGTERM', 'was interrupted'],
  ['build', 'Turbo alone', 'SIGTERM', 'after 0 of 1 tasks'],
  ['buildAloud', 'Turbo alone', 'SIGTERM', 'after 0 of 1 tasks'],
])('%s fails if %s gets %s', async (name, receiver, signal, reason) => {
  const { pathOf, build } = smallWorkspace();
  const hook = `fs.writeFileSync('pid.tmp', process.env.RAFT_SCRIPT_PID); fs.renameSync('pid.tmp', 'pid'); setTimeout(() => {}, 50_000)`;
  const building = build(hook, [], name);
  await expect.poll(() => existsSync(pathOf('pid'))).toBe(true);
  const family = familyOf(Number(readFileSync(pathOf('pid'), 'utf8')));
  const receivers = { 'each process': family, 'the script': [family[0]], 'Turbo alone': [family[1]] };
  for (const { pid } of receivers[receiver]) send(pid, signal);
  expect(await building).toMatchObject({ code: 1, output: expect.stringContaining(reason) });
});
