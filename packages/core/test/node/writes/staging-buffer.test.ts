import { expect, it } from 'vitest';
import { StagingBuffer } from '../../../src/node/writes/staging-buffer.js';

it('after rewind(), the staging buffer writes the next copy over the memory of the previous one', () => {
  const staging = new StagingBuffer();
  const first = staging.copy(Uint8Array.of(1));
  staging.rewind();
  staging.copy(Uint8Array.of(2));
  expect([...first]).toEqual([2]);
});

it('bytes that were copied into the staging buffer before pin() are not overwritten after rewind()', () => {
  const staging = new StagingBuffer();
  const pinned = staging.copy(Uint8Array.of(1));
  staging.pin();
  for (let n = 0; n < 200; n++) {
    staging.rewind();
    staging.copy(new Uint8Array(1_000));
  }
  expect([...pinned]).toEqual([1]);
});
