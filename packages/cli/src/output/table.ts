import { printable } from './terminal.js';

/** Formats aligned columns. */
export function table(
  head: readonly string[],
  rows: readonly (readonly unknown[])[],
  paint: (cell: string) => string,
): string {
  const cells = [head.map((name) => name.toUpperCase()), ...rows.map((row) => row.map(show))];
  const widths = head.map((_, column) => cells.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0));
  const lines = cells.map((row) =>
    row
      .map((cell, column) => paint(cell) + (column < row.length - 1 ? ' '.repeat(widths[column]! - cell.length) : ''))
      .join('  ')
      .trimEnd(),
  );
  return `${lines.join('\n')}\n`;
}

function show(value: unknown): string {
  if (value === null || value === undefined) return '-';
  return printable(typeof value === 'object' ? JSON.stringify(value) : String(value));
}
