import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { outputOf } from '../../processes/command.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { printedProgram } from '../../verify/install/manual.mjs';
import { newFolder } from '../../vitest/folders.ts';

it("the class guide's test passes as printed", { timeout: 300_000 }, async () => {
  const cwd = newFolder();
  symlinkSync(join(root, 'tooling/node_modules'), join(cwd, 'node_modules'));
  const compilerOptions = {
    target: ts.ScriptTarget.ES2023,
    module: ts.ModuleKind.ESNext,
    rewriteRelativeImportExtensions: true,
  };
  for (const name of ['accounts', 'accounts.test']) {
    const code = printedProgram(`${name}.mts`, 'state-machine-class.md', 'ts');
    writeFileSync(join(cwd, `${name}.mjs`), ts.transpileModule(code, { compilerOptions }).outputText);
  }
  const output = await outputOf(process.execPath, ['--test-reporter=tap', 'accounts.test.mjs'], { cwd });
  expect(output).toMatch(/^ok \d+ - stays consistent under faults$/m);
  expect(output).toMatch(/^# fail 0$/m);
  expect(output).not.toMatch(/Warning/);
});
