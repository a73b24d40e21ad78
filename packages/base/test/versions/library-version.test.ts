import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkLibrary } from '@raft/base/helpers';
import { expect, it, onTestFinished, vi } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/folders.ts';

/** Checks a library of this version twice, and returns the warnings. */
function warningsFor(version: string): unknown[] {
  const project = newFolder();
  const name = `library-${version}`;
  mkdirSync(join(project, 'node_modules', name), { recursive: true });
  writeFileSync(join(project, 'node_modules', name, 'package.json'), JSON.stringify({ version, exports: {} }));
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  for (const _ of [1, 2]) checkLibrary(name, { from: 12, to: 13, refusedBelow: 8 }, join(project, 'index.js'));
  return warn.mock.calls.map(([message]) => message);
}

it.each(['12.0.0', '13.9.1'])('the supported version %s passes without a warning', (version) => {
  expect(warningsFor(version)).toEqual([]);
});

it.each(['8.0.0', '11.10.0', '14.0.0-beta.1'])('the untested version %s gives one warning', (version) => {
  expect(warningsFor(version)).toEqual([expect.stringContaining(`${version}. If it fails, run npm install`)]);
});

it('a version that is too old is refused with the next step', () => {
  expect(() => warningsFor('7.6.2')).toThrow('too old. Run npm install library-7.6.2@12');
});
