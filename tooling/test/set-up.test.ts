import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { copyPackage, packages } from '../scripts/lib/packages.mjs';
import { runWithProgress } from '../scripts/lib/progress.mjs';
import { manifest, root } from '../scripts/lib/workspace.mjs';
import { newFolder } from '../vitest/folders.ts';

test('pnpm 9, which reads only package.json, finds the overrides of the lockfile', () => {
  const { overrides } = parse(readFileSync(join(root, 'pnpm-workspace.yaml'), 'utf8'));
  expect(manifest.resolutions).toEqual(overrides);
});

test('a long step reports its time, and returns its output', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const step = runWithProgress('installing', { file: process.execPath, args: ['-p', '"done"'] });
  vi.advanceTimersByTime(30_000);
  expect(await step).toEqual({ code: 0, output: 'done\n' });
  vi.advanceTimersByTime(30_000);
  expect(write.mock.calls).toEqual([['still installing (15 s)\n'], ['still installing (30 s)\n']]);
});

const named = ['dist/index.js', 'dist/index.d.ts', 'dist/cli.js', 'schema.json', 'raft.proto'];

test.each(named)('a package that lacks %s is neither packed nor published', (missing) => {
  const path = newFolder();
  for (const name of named) {
    mkdirSync(dirname(join(path, name)), { recursive: true });
    writeFileSync(join(path, name), '');
  }
  const exports = { '.': { types: './dist/index.d.ts', default: './dist/index.js' }, './schema': './schema.json' };
  const fields = { files: ['dist', 'raft.proto', 'CHANGELOG.md'], publishConfig: { exports } };
  const source = { path, manifest: { ...packages.get('@raft/cli').manifest, ...fields } };
  copyPackage(source, newFolder());
  rmSync(join(path, missing));
  expect(() => copyPackage(source, newFolder())).toThrow(missing);
});
