import ts from 'typescript';
import { expect, test } from 'vitest';
import { readSource, tableRows, visit } from '../../../../tooling/vitest/sources.js';

const rows = tableRows('packages/core/test/scenarios.md').map(([file = '', names = '']) => ({
  file: file.replaceAll('`', ''),
  names: names.split(' · '),
}));

/** The titles of a file's suites and tests: each string that is the first argument of a call. */
function titlesIn(path: string): string[] {
  const titles: string[] = [];
  visit(readSource(path), (node) => {
    const title = ts.isCallExpression(node) ? node.arguments[0] : undefined;
    if (title !== undefined && ts.isStringLiteralLike(title)) titles.push(title.text);
  });
  return titles;
}

test('scenarios.md has one row for each file', () => {
  expect(rows.length).toBeGreaterThan(40);
  expect(new Set(rows.map(({ file }) => file)).size).toBe(rows.length);
});

test.each(rows)('scenarios.md is right about $file', ({ file, names }) => {
  const titles = titlesIn(file);
  expect(names.filter((name) => !titles.some((title) => title.includes(name)))).toEqual([]);
});
