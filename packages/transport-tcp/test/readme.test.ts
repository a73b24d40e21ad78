import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { quickStartTest, stubFreePorts } from '../../../tooling/vitest/readme.js';

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');
const readme = read('../README.md');

quickStartTest(new URL('..', import.meta.url), () => stubFreePorts('PORTS', 3).then(() => import('./quick-start.js')), [
  'hello',
]);

it('the README has a row for every option', () => {
  const source = read('../../wire/src/transport/options.ts');
  const declared = /export interface TransportOptions \{([\s\S]*?)\n\}/.exec(source)?.[1] ?? '';
  const names = [...declared.matchAll(/^ {2}readonly (\w+)\??:/gm)].map(([, name]) => name);
  const rows = [...readme.matchAll(/^\| `(\w+)`\s*\|/gm)].map(([, name]) => name);
  expect(names.length).toBeGreaterThan(0);
  expect(rows).toStrictEqual(names);
});
