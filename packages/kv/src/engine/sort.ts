import type { Meter } from './meter.js';
import type { Sliced } from './operations.js';

/**
 * A stable merge sort, because `Array.prototype.sort` cannot pause. It may reorder `items`. `bytesOf` is what comparing
 * an item can cost, for items that are long.
 */
export function* sorted<T>(
  items: T[],
  compare: (a: T, b: T) => number,
  meter: Meter,
  bytesOf = (_item: T): number => 0,
): Sliced<T[]> {
  let from = items;
  let to = items.slice();
  for (let width = 1; width < items.length; width *= 2) {
    for (let start = 0; start < items.length; start += 2 * width) {
      const middle = Math.min(start + width, items.length);
      const end = Math.min(middle + width, items.length);
      for (let at = start, left = start, right = middle; at < end; at++) {
        const takesLeft = right === end || (left < middle && compare(from[left]!, from[right]!) <= 0);
        to[at] = from[takesLeft ? left++ : right++]!;
        if (meter.pauses(0.1, bytesOf(to[at]!) / 16)) yield;
      }
    }
    [from, to] = [to, from];
  }
  return from;
}

export const compareText = (a: string, b: string): number => (a < b ? -1 : Number(a > b));
