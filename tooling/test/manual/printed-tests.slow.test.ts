import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { outputOf } from '../../processes/command.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { printedProgram } from '../../verify/install/manual.mjs';
import { newFolder } from '../../vitest/folders.ts';

/** Runs Node on the printed files of a page. */
function run(page, names, words) {
  const cwd = newFolder();
  symlinkSync(join(root, 'tooling/node_modules'), join(cwd, 'node_modules'));
  for (const name of names) writeFileSync(join(cwd, name), printedProgram(name, page, 'ts'));
  return outputOf(process.execPath, words, { cwd });
}

it.for([
  ['state-machines.md', 'auctions', 'an auction ends a minute after its last bid'],
  ['../reference/state-machines.md', 'accounts', 'stays consistent under faults'],
])('the test in %s passes as printed', { timeout: 300_000 }, async ([page, name, title]) => {
  const test = `${name}.test.mts`;
  const output = await run(page, [`${name}.mts`, test], ['--test', '--test-reporter=tap', test]);
  expect(output).toMatch(new RegExp(`^ok \\d+ - ${title}$`, 'm'));
  expect(output).toMatch(/^# fail 0$/m);
  expect(output).not.toMatch(/Warning/);
});
