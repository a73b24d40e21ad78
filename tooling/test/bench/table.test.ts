import { expect, test } from 'vitest';
import { formatTable } from '../../bench/report/table.mjs';

test('a table is Markdown with aligned columns', () => {
  const table = {
    title: 'Rates',
    head: ['subject', 'ops/s'],
    rows: [
      ['probe', '12,000'],
      ['x', '7'],
    ],
  };
  expect(formatTable(table).split('\n')).toEqual([
    '**Rates**',
    '',
    '| subject |  ops/s |',
    '| ------- | -----: |',
    '| probe   | 12,000 |',
    '| x       |      7 |',
  ]);
});
