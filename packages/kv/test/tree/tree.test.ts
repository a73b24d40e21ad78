import { describe, expect, test } from 'vitest';
import { TreeBuilder } from '../../src/tree/builder.ts';
import { maxWidth } from '../../src/tree/nodes.ts';
import { Tree } from '../../src/tree/tree.ts';

const keyOf = (n: number): string => `key-${String(n).padStart(5, '0')}`;

describe('a tree', () => {
  test('cannot be built from unordered or duplicate keys', () => {
    const builder = new TreeBuilder<number>();
    expect(builder.add('b', 1)).toBe(true);
    expect(builder.add('b', 2)).toBe(false);
    expect(builder.add('a', 3)).toBe(false);
    expect([...builder.build().peek().entries()]).toEqual([['b', 1]]);
  });

  test('keeps its nodes full enough when most keys are deleted', () => {
    const tree = new Tree<number>();
    for (let i = 0; i < 20_000; i++) tree.set(keyOf(i), i);
    for (let i = 0; i < 20_000; i++) if (i % 100 !== 0) tree.delete(keyOf(i));
    expect(tree.size).toBe(200);
    const widths = leafWidths(tree);
    expect(widths.reduce((sum, width) => sum + width, 0)).toBe(200);
    expect(widths.length).toBeLessThan(200 / (maxWidth / 8));
  });

  test('that is filled in order has nearly full nodes', () => {
    const tree = new Tree<number>();
    for (let i = 0; i < 10_000; i++) tree.set(keyOf(i), i);
    expect(leafWidths(tree).length).toBeLessThan(10_000 / (0.85 * maxWidth));
  });

  test('that is filled backwards behind a full leaf does not make a leaf for each key', () => {
    const tree = new Tree<number>();
    for (let i = 0; i < maxWidth; i++) tree.set(keyOf(i), i);
    for (let i = 2_000; i > 1_000; i--) tree.set(keyOf(i), i);
    expect(leafWidths(tree).length).toBeLessThan(200);
  });

  test('copies a leaf on the first write after view() was called, and does not copy that leaf again on the next write', () => {
    const builder = new TreeBuilder<number>();
    for (let i = 0; i < 100_000; i++) builder.add(keyOf(i), i);
    const tree = builder.build();
    const before = [...tree.view().leaves()];
    tree.set(keyOf(50_000), -1);
    const after = [...tree.peek().leaves()];
    expect(after.filter((leaf, i) => leaf !== before[i])).toHaveLength(1);
    tree.set(keyOf(50_001), -1);
    expect([...tree.peek().leaves()].every((leaf, i) => leaf === after[i])).toBe(true);
  });
});

function leafWidths(tree: Tree<number>): number[] {
  return [...tree.peek().leaves()].map((leaf) => leaf.keys.length);
}
