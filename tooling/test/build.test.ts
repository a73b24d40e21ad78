import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { outputOf } from '../processes/command.mjs';
import { buildCommand } from '../scripts/lib/build.mjs';
import { packages } from '../scripts/lib/packages.mjs';
import { manifest, root } from '../scripts/lib/workspace.mjs';

const { file, args, env } = buildCommand(['--dry=json']);
const plan = JSON.parse(/^\{.*^\}/ms.exec(await outputOf(file, args, { env }))[0]);
const taskOf = (name) => plan.tasks.find((task) => task.package === name);

test.each([...packages])('%s is built after the packages that its compiler reads', (name, { path }) => {
  const { references = [] } = JSON.parse(readFileSync(join(path, 'tsconfig.json'), 'utf8'));
  const needed = references.map((one) => `${one.path.replace('..', '@raft')}#build`);
  expect(taskOf(name).dependencies).toEqual(expect.arrayContaining(needed));
});

test.each([
  ['@raft/wire', 'raft.proto'],
  ['@raft/storage-sqlite', 'scripts/generate.mjs'],
  ['@raft/admin-http', '../../apps/dashboard/src/main.tsx'],
  ['@raft/admin-http', '../coordination/src/index.ts'],
  ['@raft/tooling', '../docs/reference/configuration.md'],
])('%s is built again after a change to %s', (name, input) => {
  expect(Object.keys(taskOf(name).inputs)).toContain(input);
});

test('a change to the bundler builds everything again, and tests and generated sources build nothing', () => {
  expect(Object.keys(plan.globalCacheInputs.files)).toContain('tooling/scripts/lib/bundles.mjs');
  const inputs = plan.tasks.flatMap((task) => Object.keys(task.inputs));
  expect(inputs.filter((input) => /(^|\/)(test|generated|dist)\//.test(input))).toEqual([]);
});

test('Turbo runs the pinned pnpm', () => {
  const { version } = JSON.parse(readFileSync(join(root, 'node_modules/pnpm/package.json'), 'utf8'));
  expect(`pnpm@${version}`).toBe(manifest.packageManager);
});

test('npm runs no script as the hook of another, as it would `prepack` before `npm run pack`', () => {
  const hooks = Object.keys(manifest.scripts).flatMap((name) => [`pre${name}`, `post${name}`]);
  expect(hooks.filter((hook) => hook in manifest.scripts)).toEqual([]);
});
