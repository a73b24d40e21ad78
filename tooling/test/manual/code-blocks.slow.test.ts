import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { compileBlocks } from '../../scripts/lib/code-blocks.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { blocksIn } from './pages.ts';

it('every TypeScript block compiles in strict mode', () => {
  const wrong = { path: 'README.md', place: 'wrong', context: '', code: "import { Nothing } from '@raft/core';" };
  // The tutorial's JavaScript is in several files, which shell-blocks.slow.test.ts runs.
  const blocks = blocksIn('ts', 'typescript', 'js').filter(
    ({ path, language }) => language !== 'js' || !path.startsWith('docs/tutorial/'),
  );
  expect(blocks.length).toBeGreaterThan(30);
  expect(compileBlocks(root, [...blocks, wrong])).toEqual([expect.stringMatching(/^wrong: .*no exported member/)]);
}, 180_000);

it.for(['deploying', 'frameworks', 'adapters'])(
  'the recipes of %s.md compile from what the page shows',
  { timeout: 180_000 },
  (page) => {
    const blocks = blocksIn('ts', 'js').filter(({ path }) => path === `docs/guides/${page}.md`);
    expect(blocks.length).toBeGreaterThan(3);
    expect(
      compileBlocks(
        root,
        blocks.map((block) => ({ ...block, context: '' })),
      ),
    ).toEqual([]);
  },
);

it('every shell block parses', () => {
  const problems = blocksIn('sh').flatMap(({ code, place }) => {
    const { status, stderr } = spawnSync('bash', ['-n'], { input: code, encoding: 'utf8' });
    return status === 0 ? [] : [`${place}: ${stderr}`];
  });
  expect(problems).toEqual([]);
}, 60_000);

it('every YAML and JSON block parses', () => {
  const problems = blocksIn('yaml', 'json').flatMap(({ code, place }) =>
    parseAllDocuments(code).flatMap(({ errors }) => errors.map(({ message }) => `${place}: ${message}`)),
  );
  expect(problems).toEqual([]);
});
