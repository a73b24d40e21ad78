import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { stagePages } from '../../scripts/lib/site-pages.mjs';
import { withWrappingNames } from '../../scripts/lib/site-tables.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { newFolder } from '../../vitest/folders.ts';

it("the site's sidebar has the manual's pages in the order in which the index lists them", () => {
  const { parents } = stagePages(newFolder());
  const sidebar = parents.flatMap((file) => JSON.parse(/^children: (.*)/m.exec(readFileSync(file, 'utf8'))![1]!));
  const [, ...sections] = readFileSync(join(root, 'docs/README.md'), 'utf8').split('\n## ');
  const listed = [...sections.join('\n').matchAll(/\]\((\w[^)#]+)/g)].map(([, path]) => `./docs/${path}`);
  expect(listed.length).toBeGreaterThan(30);
  expect(sidebar.filter((path) => path.startsWith('./docs/'))).toEqual([...new Set(listed)]);
});

it('a long name in a table can wrap between its parts, and the name of a row only if it is very long', () => {
  const row = (...names) => `<tr>\n${names.map((name) => `<td><code>${name}</code></td>\n`).join('')}</tr>`;
  expect(withWrappingNames(row('election_timeout_min', 'raft.election_timeout_min', 'log_level'))).toBe(
    row('election_timeout_min', 'raft.<wbr>election_<wbr>timeout_<wbr>min', 'log_level'),
  );
  expect(withWrappingNames(row('TestLeaderStepsDownWithoutAQuorum'))).toBe(
    row('Test<wbr>Leader<wbr>Steps<wbr>Down<wbr>Without<wbr>AQuorum'),
  );
});
