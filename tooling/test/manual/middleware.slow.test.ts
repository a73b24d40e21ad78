import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { outputOf } from '../../processes/command.mjs';
import { freePorts } from '../../processes/ports.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { blocksIn } from './pages.ts';

// The package's own tests cannot run it, because @raft/node depends on the package.
it('the quick start of @raft/middleware prints what it says', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'raft-middleware-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(join(root, 'packages'), join(cwd, 'node_modules/@raft'), 'junction');
  symlinkSync(join(root, 'packages/middleware/node_modules/express'), join(cwd, 'node_modules/express'), 'junction');
  writeFileSync(
    join(cwd, 'quick.mjs'),
    blocksIn('ts').find(({ path }) => path === 'packages/middleware/README.md').code,
  );
  const [port] = await freePorts(1);
  expect(await outputOf(process.execPath, ['quick.mjs'], { cwd, env: { PORT: String(port) } })).toMatch(/^0 true$/m);
}, 120_000);
