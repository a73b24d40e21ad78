import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { root } from '../scripts/lib/workspace.mjs';

test('a mutant that names a test file reaches the code under that test, and is killed', async () => {
  const args = ['tooling/mutants/run.mjs', '--json', '--name', 'a transfer chooses a learner'];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: root });
  expect(JSON.parse(stdout)).toMatchObject({ mutants: 1, killed: 1 });
}, 120_000);
