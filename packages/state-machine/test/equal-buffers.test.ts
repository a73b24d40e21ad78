// @module-tag variant

import { expect, it, vi } from 'vitest';
import { decodeCall, encode } from '../src/codec.js';

it('a call may repeat a buffer as often as memory allows', () => {
  const call = encode(Array.from({ length: 5_000 }, () => Buffer.from('a'.repeat(60_000))));
  expect(decodeCall(call)).toHaveLength(5_000);
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(299_999_999);
  expect(() => decodeCall(call)).toThrow("repeats 300000000 bytes, which exceeds this member's memory");
});
