import { printable } from './terminal.js';

/** Formats aligned columns. */
export function table(
  head: readonly string[],
  rows: readonly (readonly unknown[])[],
  paint: (cell: string) => string,
): string {
  const cells = [head.map((name) => name.toUpperCase()), ...rows.map((row) => row.map(show))];
  const widths = head.map((_, column) => widthOf(cells.map((row) => row[column]?.length ?? 0)));
  const lines = cells.map((row) =>
    row
      .map((cell, column) => paint(cell) + ' '.repeat(Math.max(0, widths[column]! - cell.length)))
      .join('  ')
      .trimEnd(),
  );
  return `${lines.join('\n')}\n`;
}

/** A cell that is longer than this, and than twice the median of its column, shifts only its own row. */
const alignedLength = 64;

function widthOf(lengths: readonly number[]): number {
  const sorted = Uint32Array.from(lengths).sort();
  const most = Math.max(alignedLength, 2 * sorted[Math.floor((sorted.length - 1) / 2)]!);
  return sorted.findLast((length) => length <= most)!;
}

function show(value: unknown): string {
  if (value === null || value === undefined) return '-';
  return printable(typeof value === 'object' ? JSON.stringify(value) : String(value));
}
