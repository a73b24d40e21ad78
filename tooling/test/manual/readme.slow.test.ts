/** The README's programs with the map run in `verify -- install`. */
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { outputOf } from '../../processes/command.mjs';
import { freePorts } from '../../processes/ports.mjs';
import { withPeers } from '../../scripts/lib/project-install.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { printedProgram } from '../../verify/install/manual.mjs';
import { newFolder } from '../../vitest/folders.ts';
import { readSource } from '../../vitest/sources.ts';

const readme = readSource('README.md').text;
const onSqlite = printedProgram('total.mjs');
const onLevel = onSqlite
  .replace(/import .*sqlite'/, "import { levelStorage } from '@raft/storage-level'")
  .replace(/storage: .*\)/, /``(storage: .*?)``/.exec(readme)[1]);

it.each([
  ['SQLite', onSqlite],
  ['LevelDB', onLevel],
])("the README's own state machine keeps its total on %s", async (_, program) => {
  const cwd = newFolder();
  symlinkSync(join(root, 'tooling/node_modules'), join(cwd, 'node_modules'));
  writeFileSync(join(cwd, 'total.mjs'), program.replace('7001 + i', `[${await freePorts(3)}][i]`));
  expect(await outputOf(process.execPath, ['total.mjs'], { cwd })).toMatch(/^42$/m);
  expect(await outputOf(process.execPath, ['total.mjs'], { cwd })).toMatch(/^84$/m);
});

it("the README's first program keeps its seat", async () => {
  const cwd = newFolder();
  symlinkSync(join(root, 'tooling/node_modules'), join(cwd, 'node_modules'));
  for (const name of ['seats.mts', 'hold.mts']) writeFileSync(join(cwd, name), printedProgram(name, undefined, 'ts'));
  const run = () => outputOf(process.execPath, ['hold.mts'], { cwd });
  expect(await run()).toMatch(/(?<!taken\n)^1 held$/m);
  expect(await run()).toMatch(/^4A is taken\n1 held$/m);
});

it("the README's install command covers all its programs", () => {
  const names = /npm run pack -- \S+ (.*)/.exec(readme)[1].split(' ');
  const installed = withPeers(names).map(({ manifest }) => manifest.name);
  expect(installed).toEqual(expect.arrayContaining(readme.match(/(?<= from ')@raft\/[\w-]+/g)));
});
