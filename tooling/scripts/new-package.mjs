/** Makes `packages/NAME` with the skeleton that every package has, and registers it. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCaptured } from '../processes/command.mjs';
import { readArguments, rejectArguments } from './lib/arguments.mjs';
import { localTool } from './lib/local-tools.mjs';
import { root } from './lib/workspace.mjs';

const usage = 'usage: npm run package:new -- NAME "description"';
const [name = '', description] = readArguments(usage, { allowPositionals: true }).positionals;
if (description === undefined || !/^[a-z][a-z0-9-]*$/.test(name)) rejectArguments('give a name and a text', usage);
const folder = `packages/${name}`;
if (existsSync(join(root, folder))) rejectArguments(`${folder} exists already`, usage);

/** @param {string} path */
const read = (path) => JSON.parse(readFileSync(join(root, path), 'utf8'));

/** @param {string} path @param {string | object} content */
function write(path, content) {
  writeFileSync(join(root, path), typeof content === 'string' ? content : `${JSON.stringify(content, null, 2)}\n`);
}

// A package with one entry point, that depends on base, and whose only peer is the core.
const model = 'packages/discovery-dns';
const own = { dependencies: { '@raft/base': 'workspace:^' }, devDependencies: { '@raft/core': 'workspace:*' } };
mkdirSync(join(root, folder, 'src'), { recursive: true });
write(`${folder}/package.json`, {
  ...read(`${model}/package.json`),
  ...own,
  name: `@raft/${name}`,
  version: '0.1.0',
  description,
});
write(`${folder}/tsconfig.json`, {
  ...read(`${model}/tsconfig.json`),
  references: [{ path: '../base' }, { path: '../core' }],
});
write(`${folder}/vitest.config.ts`, "export { default } from '../../tooling/vitest/shared-workers.ts';\n");
write(`${folder}/README.md`, `# @raft/${name}\n\n${description}.\n`);
write(`${folder}/src/index.ts`, 'export {};\n');

for (const [file, path] of Object.entries({
  'tsconfig.json': `./${folder}`,
  'tooling/tsconfig.json': `../${folder}`,
})) {
  write(file, { ...read(file), references: [...read(file).references, { path }] });
}
const tooling = read('tooling/package.json');
tooling.devDependencies[`@raft/${name}`] = 'workspace:*';
write('tooling/package.json', tooling);
await runCaptured(localTool('@biomejs/biome/bin/biome', ['format', '--write', folder, 'tooling/tsconfig.json']));
process.stdout.write(`made ${folder}; link it with: node tooling/scripts/run.mjs pnpm install\n`);
