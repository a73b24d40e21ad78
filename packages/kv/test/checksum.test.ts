import { crc32 } from 'node:zlib';
import { expect, it } from 'vitest';
import { checksumOf } from '../src/compat/checksum.js';

it("a record's checksum is that of the releases, with which members compare it", () => {
  const versions = [
    0,
    7,
    10,
    99,
    100,
    2 ** 31,
    452_000_000_000_009,
    Number.MAX_SAFE_INTEGER - 2,
    Number.MAX_SAFE_INTEGER,
  ];
  for (const key of ['', 'a', 'users/0123456789', '\x7f', 'é', 'a\u{1f600}', 'k'.repeat(64), 'k'.repeat(65)]) {
    for (const version of versions) {
      for (const lease of ['', '17']) {
        const expected = crc32(`${version}:${key.length}:${key}${lease}"é"`) | 0;
        expect(checksumOf(key, '"é"', version, lease)).toBe(expected);
      }
    }
  }
});
