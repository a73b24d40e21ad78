import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/member-setting.ts';
import { applicationFileOf } from '../../src/machines/application-module.ts';

const app = "import { joinCluster } from '@raft/node';";

it.each([
  ['import{joinCluster as a}from"@raft/node";', 'bank.js'],
  ['/* license */let e=require(`@acme/node`);(0,e.joinCluster)({})', 'bank.js'],
  ["import './app.js';", 'app.js'],
  ['__require("./chunk.js")', 'app.js'],
  ["import './missing.js'; import './bank.js';", undefined],
  ["import type { Options } from './app.js';", undefined],
  ["import type { WithMachines } from '@raft/node';\nconst text = 'joinCluster';", undefined],
  [`/**\n * ${app}\n */\n// ${app}`, undefined],
])('searching the module %j and its imports for the file that uses joinCluster finds %s', async (text, expected) => {
  const folder = newFolder();
  const files = { 'bank.js': text, 'chunk.js': "import('./app.js')", 'app.js': app };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  const found = await applicationFileOf(pathToFileURL(join(folder, 'bank.js')).href);
  expect(found).toBe(expected && join(folder, expected));
});
