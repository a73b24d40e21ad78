import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { outputOf } from '../../processes/command.mjs';
import { readPage } from '../../scripts/lib/code-blocks.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { testingExamples } from '../../verify/install/manual.mjs';
import { allPassed } from '../../verify/install/test-runners.mjs';

/** A folder from which the packages resolve. */
function folderWith(program: string): string {
  mkdirSync(join(root, 'tooling/.cache'), { recursive: true });
  const folder = mkdtempSync(join(root, 'tooling/.cache/testing-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'service.test.mjs'), program);
  writeFileSync(join(folder, 'package.json'), '{}');
  writeFileSync(join(folder, 'vitest.config.mjs'), 'export default {};');
  return folder;
}

const jest = [
  '--experimental-vm-modules',
  createRequire(import.meta.url).resolve('jest/bin/jest'),
  '--config={"rootDir":".","transform":{},"watchman":false,"testTimeout":60000}',
];

it.each([
  ['Jest', jest],
  ['Vitest', [join(root, 'node_modules/vitest/vitest.mjs'), 'run']],
  ['Node', ['--test', 'service.test.mjs']],
])('the example of docs/guides/testing.md passes under %s', async (runner, args) => {
  const { program } = testingExamples().runners.find(({ name }) => name === runner);
  const output = await outputOf(process.execPath, args, { cwd: folderWith(program), env: { NO_COLOR: '1' } });
  expect(output).toMatch(allPassed);
});

it("the tutorial's shop passes its tests under Jest", async () => {
  const programOf = (page: string): string =>
    readPage(root, `docs/tutorial/${page}.md`).blocks.find(({ language }) => language === 'js').code;
  const cwd = folderWith(programOf('a-test').replace("'node:test'", "'@jest/globals'"));
  writeFileSync(join(cwd, 'shop.mjs'), programOf('one-process'));
  expect(await outputOf(process.execPath, jest, { cwd, env: { NO_COLOR: '1' } })).toContain('2 passed, 2 total');
});

it("values cross Jest's realms", async () => {
  const cwd = folderWith(readFileSync(join(root, 'tooling/test/fixtures/under-jest.mjs'), 'utf8'));
  expect(await outputOf(process.execPath, jest, { cwd, env: { NO_COLOR: '1' } })).toContain('3 passed, 3 total');
});

const start = `
  import { cron, lock } from '@raft/coordination';
  import { createTestCluster } from '@raft/node/testing';
  const { kv, advance } = await createTestCluster();`;

it('a cluster that is not stopped lets the process end, and has loaded no store or transport', async () => {
  const program = `${start}
    await lock(kv, 'a');
    cron(kv, 'a', '* * * * *', () => new Promise(() => {}));
    await advance(120_000);
    console.log(process.report.getReport().sharedObjects.filter((file) => file.endsWith('.node')));
    console.log(process.moduleLoadList.includes('NativeModule http2'));`;
  const output = await outputOf(process.execPath, ['service.test.mjs'], { cwd: folderWith(program) });
  expect(output.trim()).toMatch(/\[\]\nfalse$/);
});

it('advance rejects if a loop never lets the cluster become idle', async () => {
  const program = `${start}
    let isLooping = true;
    void (async () => { while (isLooping) await kv.set('a', 1); })();
    await advance(1).catch((error) => console.log(error.message));
    isLooping = false;`;
  const output = await outputOf(process.execPath, ['service.test.mjs'], { cwd: folderWith(program) });
  expect(output).toContain('the cluster never becomes idle');
});
