import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bytesOf, cut, machineWith } from '../../../../tooling/vitest/kv-machine.ts';
import { KvStateMachine } from '../../src/index.ts';
import { rejects, someMachine } from './snapshot-setup.ts';

describe('a snapshot', () => {
  test.each([[[1]], [[7, 1, 64]], [[65_536]], [[1_048_576]]])('is restored from pieces of %j bytes', async (sizes) => {
    const machine = someMachine();
    const restored = new KvStateMachine();
    await restored.restore(cut(await bytesOf(machine.snapshot()), sizes));
    expect(await restored.stateHash()).toBe(await machine.stateHash());
    expect(restored.query({ type: 'get', key: 'late' })?.version).toBe(2 ** 40 + 7);
  });

  test('with any bit changed is rejected', async () => {
    const bytes = await bytesOf(machineWith(['a', 'b', 'c']).snapshot());
    for (let bit = 0; bit < 8 * bytes.length; bit++) {
      const corrupt = Buffer.from(bytes);
      corrupt[bit >>> 3]! ^= 1 << (bit & 7);
      await rejects(corrupt);
    }
  });

  test('with bytes changed, removed or repeated anywhere is rejected', async () => {
    const bytes = await bytesOf(someMachine().snapshot());
    const place = fc.nat(bytes.length - 1);
    const property = fc.asyncProperty(place, fc.integer({ min: 1, max: 5_000 }), fc.nat(2), async (at, count, how) => {
      const end = Math.min(bytes.length, at + count);
      const piece = Buffer.from(bytes.subarray(at, end));
      for (let i = 0; how === 0 && i < piece.length; i++) piece[i]! ^= 0xff;
      const middle = how === 0 ? [piece] : how === 1 ? [] : [piece, piece];
      await rejects(Buffer.concat([bytes.subarray(0, at), ...middle, bytes.subarray(end)]));
    });
    await fc.assert(property, { numRuns: 60 });
  });
});
