import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../../scripts/lib/workspace.mjs';

const checks = ['hosts', 'memory', 'mutation', 'power', 'upgrade'];
/** The source of each tool of docs/internals/testing.md, and Node's arguments for it. */
const tools = [
  ['packages/testing/src/simulator/cli-arguments.ts', ['packages/testing/dist/simulator/cli.js']],
  ...['chaos/run', 'mutants/run', 'compat/pin'].map((name) => [`tooling/${name}.mjs`, [`tooling/${name}.mjs`]]),
  ...checks.map((name) => [`tooling/verify/suites/${name}.mjs`, ['tooling/verify/run.mjs', name]]),
];

it.each(tools)('--help of %s lists every option', (source, args) => {
  const declaration = /[\w-]+(?='?: (?:\{ type: '(?:string|boolean)'|text\b|flag\b))/g;
  const names = readFileSync(join(root, source), 'utf8').match(declaration);
  const help = execFileSync(process.execPath, [...args, '--help'], { cwd: root, encoding: 'utf8' });
  expect(['help', ...help.match(/(?<=--)[\w-]+/g)]).toEqual(expect.arrayContaining(names));
});
