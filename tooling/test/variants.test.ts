import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCaptured } from '../processes/command.mjs';
import { vitest } from '../scripts/lib/targets.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { newFolder } from '../vitest/folders.ts';

test.each([
  ['0', /Test Files +1 passed \(1\)\s+Tests +1 passed \| 1 skipped \(2\)/],
  ['1', /Test Files +2 passed \(2\)\s+Tests +4 passed \| 1 skipped \(5\)/],
])(
  'with RAFT_VARIANTS=%s, the totals of npm test have no variant as skipped',
  { tags: ['variant'] },
  async (RAFT_VARIANTS, totals) => {
    const folder = newFolder();
    mkdirSync(join(folder, 'test'));
    const mixed = `test('quick', () => {});
    test.skipIf(true)('needs another system', () => {});
    test('long', { tags: ['variant'] }, () => {});
    describe('seeds', { tags: ['variant'] }, () => test('one', () => {}));`;
    writeFileSync(join(folder, 'test/mixed.test.ts'), mixed);
    writeFileSync(join(folder, 'test/long.test.ts'), "test('long', { tags: ['variant'] }, () => {});");
    const command = vitest('quick', [
      '--globals',
      '--root',
      folder,
      '--config',
      join(root, 'tooling/vitest/preset.ts'),
    ]);
    const { output } = await runCaptured({ ...command, env: { ...command.env, RAFT_VARIANTS, NO_COLOR: '1' } });
    expect(output).toMatch(totals);
  },
);

test('npm test runs the quick tests of one package', { tags: ['variant'] }, async () => {
  const command = vitest('quick', ['--project', '@raft/wire', 'hostile']);
  const { code, output } = await runCaptured({
    ...command,
    env: { ...command.env, RAFT_VARIANTS: '0', NO_COLOR: '1' },
  });
  expect({ code, output }).toEqual({ code: 0, output: expect.stringMatching(/left out.*Tests +\d+ passed \(/s) });
});
