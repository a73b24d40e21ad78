import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadConfig } from '@raft/config';
import { expect, it, onTestFinished } from 'vitest';
import { readPage } from '../../../tooling/scripts/lib/code-blocks.mjs';
import { root } from '../../../tooling/scripts/lib/workspace.mjs';

const settings = readFileSync(join(root, 'examples/kv/node.yaml'), 'utf8');
const swaps = readPage(root, 'docs/guides/create-node.md').blocks.filter(({ language }) => language === 'yaml');

it.each(['dns', 'consul', 'etcd', 'kubernetes'])("node.yaml is valid with the guide's lines for %s", async (type) => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-example-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { code } = swaps.find(({ code }) => code.includes(`type: ${type},`));
  const file = join(folder, 'node.yaml');
  writeFileSync(file, settings.replace(/^ {2}peers:\n( {4}- .*\n)+/m, `${code}\n`));
  const { config, warnings } = await loadConfig(file, { env: {} });
  expect(warnings).toEqual([]);
  expect(config).toMatchObject({ peers: [], bootstrap_expect: 3, discovery: { type } });
});
