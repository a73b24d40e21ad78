import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Program } from '../../../../tooling/processes/program.mjs';
import { readPage } from '../../../../tooling/scripts/lib/code-blocks.mjs';
import { root } from '../../../../tooling/scripts/lib/workspace.mjs';
import { newFolder } from '../../../../tooling/vitest/member-setting.ts';

const rolldown = join(root, 'node_modules/rolldown/bin/cli.mjs');
const blockOf = (page, text) => readPage(root, page).blocks.find(({ code }) => code.includes(text)).code;
const recipe = blockOf('docs/guides/frameworks.md', '// rolldown.config.mjs');
const bank = blockOf('packages/state-machine/README.md', '// bank.ts');

/** Each start of the application, in any thread, adds a character to the file `starts`. */
const counted = `import { appendFileSync } from 'node:fs';
appendFileSync('starts', 'x');`;
const joining = (options) => `import { joinCluster } from '@raft/node';
async function main(bank) {
  const { machines, stop } = await joinCluster({ dir: 'data', machines: { bank }, ${options} });
  console.log('balance', (await machines.bank.apply('book', 5n)).value);
  await stop();
}`;
const appWith = (end, options = '') => `${counted}\nimport { bank } from './bank.ts';\n${joining(options)}\n${end}`;

/** Bundles the files, and starts the result as pm2 does: from another file. */
async function run(files, config = recipe, entry = 'dist/app.js') {
  const cwd = newFolder();
  mkdirSync(join(cwd, 'src'));
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(fileURLToPath(new URL('../../..', import.meta.url)), join(cwd, 'node_modules/@raft'));
  const project = {
    'package.json': '{ "type": "module" }',
    'rolldown.config.mjs': config,
    'launcher.cjs': `import('./${entry}');`,
    'src/bank.ts': bank,
    ...files,
  };
  for (const [name, text] of Object.entries(project)) writeFileSync(join(cwd, name), text);
  await new Program(process.execPath, [rolldown, '-c'], { cwd }).succeeds();
  const app = new Program(process.execPath, ['launcher.cjs'], { cwd });
  onTestFinished(() => app.kill());
  const output = await app.succeeds();
  return { output, starts: readFileSync(join(cwd, 'starts'), 'utf8').length };
}

const configFor = (output) =>
  `export default { input: 'src/app.ts', platform: 'node', external: [/^@raft\\//], output: ${JSON.stringify(output)} };`;
const oneFile = configFor({ dir: 'dist' });
const reporting = '.catch((error) => console.log(error.message));';

it('an application that is bundled as the manual describes starts once, and runs its state machine with thread: true', async () => {
  const { output, starts } = await run({ 'src/app.ts': appWith('await main(bank);', 'thread: true') });
  expect([output, starts]).toEqual([expect.stringContaining('balance 5n'), 1]);
});

describe('a bundle that has the application beside its state machine starts once', () => {
  const inChunk = {
    'src/app.ts': `${counted}\n${bank}\nimport('./start.ts');`,
    'src/start.ts': `import { bank } from './app.ts';\n${joining('')}\nawait main(bank);`,
  };
  it.each([
    ['as an ES module', { 'src/app.ts': appWith('await main(bank);') }, oneFile, undefined],
    [
      'as minified CommonJS',
      { 'src/app.ts': appWith('export { bank }; main(bank);') },
      configFor({ file: 'dist/app.cjs', format: 'cjs', minify: true, banner: '/*! license */' }),
      'dist/app.cjs',
    ],
    ['if another chunk joins', inChunk, oneFile, undefined],
  ])('%s', async (_, files, config, entry) => {
    const { output, starts } = await run(files, config, entry);
    expect(output).toMatch(/runs in the application's event loop.*bundling-a-state-machine/);
    expect([output, starts]).toEqual([expect.stringContaining('balance 5n'), 1]);
  });

  it.each([
    ['a thread is demanded', appWith(`main(bank)${reporting}`, 'thread: true'), 'cannot run in a thread'],
    [
      'its own URL is given',
      appWith(`export default bank; await main(import.meta.url)${reporting}`),
      'contains the application',
    ],
  ])('and is rejected if %s', async (_, app, message) => {
    const { output, starts } = await run({ 'src/app.ts': app }, oneFile);
    expect([output, starts]).toEqual([expect.stringContaining(message), 1]);
  });
});

it('thread: true accepts a state machine module that exports, but does not run, a call of joinCluster', async () => {
  const files = {
    'src/app.ts': `export { bank } from './bank.ts';\n${joining('thread: true')}\nexport { main };`,
    'start.js': `${counted}\nimport { bank, main } from './dist/app.js';\nawait main(bank);`,
  };
  expect(await run(files, oneFile, 'start.js')).toEqual({ output: expect.stringContaining('balance 5n'), starts: 1 });
});

it("an undetected joinCluster call in the state machine's module is reported, and starts no endless threads", async () => {
  const hidden = "const { joinCluster } = await import(['@raft', 'node'].join(process.env.UNSET ?? '/'));";
  const app = appWith('await main(bank);').replace(/import \{ joinCluster.*/, hidden);
  const { output, starts } = await run({ 'src/app.ts': app }, oneFile);
  expect(output).toContain("has called joinCluster in the member's thread");
  expect([output, starts]).toEqual([expect.stringContaining('balance 5n'), 2]);
});
