/** Every feature meets every event. Add a row in `pairs/features.ts`, or a column in `pairs/events.ts`. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { events } from './pairs/events.ts';
import { features } from './pairs/features.ts';
import { inVirtualTime, World } from './pairs/world.ts';

const rows = Object.keys(features);
const columns = Object.keys(events);
const cellOf = (row: string, column: string) => features[row].outcomes[column] ?? features[row].outcomes.usually;

describe.each(rows)('%s', (row) => {
  it.each(columns.map((column) => [column, cellOf(row, column)]))('with %s: %s', async (column, expected) => {
    const { prefix = '', happen } = events[column];
    const outcome = await inVirtualTime(async () => {
      const world = new World(prefix, row === 'machines');
      try {
        await world.start();
        const observe = await features[row].use(world.app.kv, world);
        await happen?.(world);
        return await observe((await world.connect()).kv);
      } finally {
        await world.powerOff();
      }
    });
    expect(outcome).toBe(expected);
  });
});

it('the table of features and outcomes in the manual matches the outcomes that these tests expect', () => {
  const line = (cells: string[]) => `| ${cells.join(' | ')} |`;
  const exceptionsOf = (row: string) => {
    const outcomes = new Set(columns.map((column) => cellOf(row, column)));
    outcomes.delete(features[row].outcomes.usually);
    const eventsWith = (outcome: string) => columns.filter((column) => cellOf(row, column) === outcome).join(', ');
    return [...outcomes].map((outcome) => `${eventsWith(outcome)}: **${outcome}**`).join('; ') || 'none';
  };
  const table = [
    line(['feature', 'outcome', 'exceptions']),
    '|---|---|---|',
    ...rows.map((row) => line([row, features[row].outcomes.usually, exceptionsOf(row)])),
  ];
  const page = readFileSync(new URL('../../../docs/internals/outcomes.md', import.meta.url), 'utf8');
  expect(page.split('\n\n').find((block) => block.startsWith('| feature |'))).toBe(table.join('\n'));
});
