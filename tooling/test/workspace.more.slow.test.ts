import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../scripts/lib/workspace.mjs';
import { apps, packages } from './workspace-setup.ts';

test('every test file is either quick or slow, and every package has quick ones', () => {
  const linesOf = (file: string, args: string[], env = {}) =>
    execFileSync(file, args, { cwd: root, encoding: 'utf8', env: { ...process.env, ...env } }).match(/\S+$/gm);
  const listed = (RAFT_TESTS: string, ...filter: string[]) =>
    linesOf(process.execPath, ['node_modules/vitest/vitest.mjs', 'list', ...filter, '--filesOnly'], { RAFT_TESTS });
  const files = linesOf('git', ['ls-files', '-co', '--exclude-standard', '*.test.*[jt]s', '*.test.tsx']);
  const [quick, slow] = [listed('quick'), listed('all', '.slow.test.ts')];
  expect([...quick, ...slow].sort()).toEqual(files.filter((file) => existsSync(join(root, file))).sort());
  expect([...packages, ...apps].filter((folder) => !quick.some((file) => file.startsWith(`${folder}/`)))).toEqual([]);
});
