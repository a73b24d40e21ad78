import { cpSync, existsSync, mkdirSync, readdirSync, realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { outputOf } from '../processes/command.mjs';
import { freePorts } from '../processes/ports.mjs';
import { copyPackage, packages } from '../scripts/lib/packages.mjs';
import { newFolder } from '../vitest/folders.ts';

/** Runs the program in a project. If every package has its own base, every pair of them is on different copies. */
async function runProgram({ hasCopies }: { hasCopies: boolean }) {
  const cwd = newFolder();
  const base = packages.get('@raft/base');
  for (const [name, source] of packages) {
    const modules = join(cwd, 'node_modules', name, 'node_modules');
    copyPackage(source, join(modules, '..'));
    mkdirSync(modules);
    if (hasCopies && source !== base) copyPackage(base, join(modules, '@raft/base'));
    const installed = join(source.path, 'node_modules');
    for (const library of existsSync(installed) ? readdirSync(installed) : []) {
      if (library !== '@raft') symlinkSync(realpathSync(join(installed, library)), join(modules, library), 'junction');
    }
  }
  cpSync(join(import.meta.dirname, 'fixtures/copies-of-base.mjs'), join(cwd, 'main.mjs'));
  const output = await outputOf(process.execPath, ['main.mjs', ...(await freePorts(2)).map(String)], { cwd });
  return JSON.parse(/^seen (.*)/m.exec(output)[1]);
}

test('a copy of base for each package gives the same results as one copy', { timeout: 120_000 }, async () => {
  const one = await runProgram({ hasCopies: false });
  const many = await runProgram({ hasCopies: true });
  expect([one.isOneCopy, many.isOneCopy]).toEqual([true, false]);
  const invalid = { isOurs: true, code: 'RAFT_INVALID_COMMAND', message: expect.stringContaining('a Date') };
  expect(one.seen).toMatchObject({
    large: Array(12).fill(true),
    datedCommands: [invalid, invalid],
    rejection: { isOurs: true, code: 'RAFT_COMMAND_REJECTED' },
    hostedResult: invalid,
    failedPart: { isOurs: true, message: expect.stringContaining("in 'broken'") },
    sessionResult: invalid,
    unknownCommand: 'RAFT_UNSUPPORTED_VERSION',
    defaults: [true, true, true],
  });
  expect(many.seen).toEqual(one.seen);
});
