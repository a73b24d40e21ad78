import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { outputOf } from '../../processes/command.mjs';
import { freePorts } from '../../processes/ports.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

const jest = (enableGlobally) => [
  '--experimental-vm-modules',
  createRequire(import.meta.url).resolve('jest/bin/jest'),
  `--config=${JSON.stringify({ rootDir: '.', transform: {}, watchman: false, testTimeout: 30_000, fakeTimers: { enableGlobally } })}`,
];
const vitest = [join(root, 'node_modules/vitest/vitest.mjs'), 'run'];

it.for([
  ['Jest, from a test on', jest(false), ''],
  ['Jest, from before the imports', jest(true), ''],
  ['Vitest, from a test on', vitest, ''],
  ['Vitest, from before the imports', vitest, 'vi.useFakeTimers();'],
])('members and clients work under the fake timers of %s', { timeout: 240_000 }, async ([, args, setUp]) => {
  mkdirSync(join(root, 'tooling/.cache'), { recursive: true });
  const cwd = mkdtempSync(join(root, 'tooling/.cache/fake-timers-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  copyFileSync(join(root, 'tooling/test/fixtures/fake-timers.mjs'), join(cwd, 'service.test.mjs'));
  writeFileSync(join(cwd, 'set-up.mjs'), setUp);
  // Vitest leaves installed packages to Node.js, but would compile these, which are links.
  writeFileSync(
    join(cwd, 'vitest.config.mjs'),
    `export default {
      test: { globals: true, setupFiles: 'set-up.mjs', testTimeout: 30_000, server: { deps: { external: [/dist/] } } },
    };`,
  );
  const [port] = await freePorts(1);
  const output = await outputOf(process.execPath, args, { cwd, env: { NO_COLOR: '1', ADMIN_PORT: String(port) } });
  expect(output).toMatch(/Tests:? +7 passed/);
});
