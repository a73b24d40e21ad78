import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { outputOf } from '../../processes/command.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { printedProgram } from '../../verify/install/manual.mjs';
import { newFolder } from '../../vitest/folders.ts';

it("the class guide's test passes as printed", { timeout: 300_000 }, async () => {
  const cwd = newFolder();
  symlinkSync(join(root, 'tooling/node_modules'), join(cwd, 'node_modules'));
  for (const name of ['accounts.mts', 'accounts.test.mts']) {
    writeFileSync(join(cwd, name), printedProgram(name, 'state-machine-class.md', 'ts'));
  }
  const output = await outputOf(process.execPath, ['--test', '--test-reporter=tap', 'accounts.test.mts'], { cwd });
  expect(output).toMatch(/^ok \d+ - stays consistent under faults$/m);
  expect(output).toMatch(/^# fail 0$/m);
  expect(output).not.toMatch(/Warning/);
});
