import { expect, it } from 'vitest';
import { decodeRecord } from '../../src/disk/record.js';
import { setReplayRecord } from '../../src/disk/replay-records.js';

it('a replay record is the JSON that every release reads, whatever its numbers', () => {
  const outcomes = [
    [1, 0],
    [9, 1],
    [10, -1],
    [2 ** 32, -(2 ** 31)],
    [10 ** 15 - 1, -1_000_000_000],
    [Number.MAX_SAFE_INTEGER, -999_999_999],
  ];
  for (const rest of [{}, { digests: { '': 'zoë "1"' } }]) {
    const record = { index: Number.MAX_SAFE_INTEGER, term: 3, ...rest };
    const { value } = setReplayRecord({ ...record, outcomes: outcomes.flat() });
    expect(decodeRecord(value)).toEqual({ ...record, outcomes });
  }
});
