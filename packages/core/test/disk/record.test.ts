import { expect, it } from 'vitest';
import { decodeRecord, encodePosition } from '../../src/disk/record.js';
import { StoreErrors } from '../../src/storage/errors.js';

it.each([0, 9, 10, 1_000_203, 2 ** 32, Number.MAX_SAFE_INTEGER])(
  'a log position with the index %d survives encoding and decoding',
  (index) => {
    const position = { index, term: Number.MAX_SAFE_INTEGER - index };
    expect(decodeRecord(encodePosition(position))).toEqual(position);
  },
);

it('a corrupt store advises replaceNode, without which a member with empty storage is rejected', () => {
  const errors = new StoreErrors({ store: 'a store', place: 'a file' });
  expect(errors.corrupt('a page is corrupt').message).toMatch(
    /move its data aside, run replaceNode\(\).*restore a backup/,
  );
});
