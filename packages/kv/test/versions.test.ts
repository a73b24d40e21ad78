import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { latestVersion, since } from '../src/versions.ts';

const source = new URL('../src/', import.meta.url);

it('outside legacy, the code compares a version only with a named one', () => {
  const files = readdirSync(source, { recursive: true }).filter((file) => /^(?!legacy).*\.ts$/.test(file));
  const bare = /\b(version|format) (>=?|<=?) [2-9]\b/;
  expect(files.filter((file) => bare.test(readFileSync(new URL(file, source), 'utf8')))).toEqual([]);
});

it('the manual lists every version', () => {
  const page = readFileSync(new URL('../../../docs/internals/formats.md', import.meta.url), 'utf8');
  const [table] = page.split("## The map's versions")[1].split('\n## ');
  const listed = [...table.matchAll(/^\| (\d+) /gm)].map(([, version]) => Number(version));
  expect(listed).toEqual([...new Set(Object.values(since))]);
  expect(listed.at(-1)).toBe(latestVersion);
});
