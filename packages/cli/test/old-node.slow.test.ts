import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';

const built = (name: string, file = 'index.js'): URL => new URL(`../../${name}/dist/${file}`, import.meta.url);
const call = (name: string, code: string) => [
  '--input-type=module',
  '-e',
  `import * as raft from '${built(name)}'; await ${code}`,
];

/** Makes this Node report version 20, and lack built-ins that a module might use while it loads. */
const asNode20 = `
  Object.defineProperty(process.versions, 'node', { value: '20.19.0' });
  delete Error.isError; delete RegExp.escape; delete Promise.try; delete Array.fromAsync;
  delete globalThis.Iterator; delete globalThis.Temporal; delete globalThis.DisposableStack;`;

it.each([
  ['RaftNode', call('core', 'new raft.RaftNode({})')],
  ['createNode', call('config', 'raft.createNode({}, {})')],
  ['sqliteStorage', call('storage-sqlite', "raft.sqliteStorage({ path: 'raft.db' }).open()")],
  ['joinCluster', call('node', 'raft.joinCluster({})')],
  ['connect', call('client', 'raft.connect({})')],
  ['the import of discovery-k8s', call('discovery-k8s', 'null')],
  ['the raft command', [fileURLToPath(built('cli', 'cli.js')), 'help']],
])('%s says that Node is too old', { timeout: 60_000 }, (_, args) => {
  const preload = `--import=data:text/javascript,${encodeURIComponent(asNode20)}`;
  expect(spawnSync(process.execPath, [preload, ...args], { cwd: newFolder(), encoding: 'utf8' })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('needs Node.js 26 or newer, but this process runs Node.js 20.19.0'),
  });
});
