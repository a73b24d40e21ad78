import { expect, it } from 'vitest';
import { drawBelow, seededRandom } from '../../../tooling/vitest/random.ts';
import { EmptyRanges } from '../src/empty-ranges.js';

const range = (start: number, end: number) => ({ start: Buffer.of(start), end: Buffer.of(end) });
const deletion = (start: number, end: number) => ({ type: 'deleteRange', ...range(start, end) }) as const;
const set = (key: number) => ({ type: 'set', key: Buffer.of(key), value: Buffer.of() }) as const;

it('a deletion in steps scans each part once', () => {
  const empty = new EmptyRanges();
  for (const end of [10, 20, 30]) {
    expect(empty.narrow(range(0, end))).toEqual(range(end - 10, end));
    empty.wrote([deletion(0, end), set(end), deletion(100 + end, 110 + end)]);
  }
  expect(empty.narrow(range(5, 30))).toBeUndefined();
  empty.forget();
  expect(empty.narrow(range(5, 30))).toEqual(range(5, 30));
});

it('never hides a record', () => {
  const empty = new EmptyRanges();
  const keys = new Set<number>();
  const random = seededRandom(1);
  const draw = (): number => drawBelow(random, 12);
  const within = (bounds?: { start: Uint8Array; end: Uint8Array }) =>
    [...keys].filter((key) => bounds !== undefined && key >= bounds.start[0]! && key < bounds.end[0]!);
  for (let step = 0; step < 2_000; step++) {
    const ops = [0, 1].map(() => (draw() < 6 ? set(draw()) : deletion(draw(), draw())));
    for (const op of ops) {
      if (op.type === 'set') keys.add(op.key[0]!);
      else for (const key of within(op)) keys.delete(key);
    }
    empty.wrote(ops);
    const asked = range(draw(), draw());
    expect(within(empty.narrow(asked))).toEqual(within(asked));
  }
});
