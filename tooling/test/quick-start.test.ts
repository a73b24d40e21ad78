import { join } from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { outputOf } from '../processes/command.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { readSource } from '../vitest/sources.js';

it('the shortest program with the engine alone prints what it says', async () => {
  const source = /<!-- quick-start -->\n```ts\n([\s\S]*?)```/.exec(readSource('packages/core/README.md').text)![1]!;
  const program = ts.transpile(source, { module: ts.ModuleKind.ESNext, target: ts.ScriptTarget.ES2025 });
  // This folder depends on the packages, so the imports resolve as a user's would.
  const options = { cwd: join(root, 'tooling') };
  expect(await outputOf(process.execPath, ['--input-type=module', '-e', program], options)).toBe('42 42\n');
});
