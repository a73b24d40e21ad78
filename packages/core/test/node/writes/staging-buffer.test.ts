import { expect, it } from 'vitest';
import { StagingBuffer } from '../../../src/node/writes/staging-buffer.js';

it('the staging buffer reuses its memory after a rewind', () => {
  const staging = new StagingBuffer();
  const first = staging.copy(Uint8Array.of(1));
  staging.rewind();
  staging.copy(Uint8Array.of(2));
  expect([...first]).toEqual([2]);
});

it('the staging buffer never overwrites a pinned copy', () => {
  const staging = new StagingBuffer();
  const pinned = staging.copy(Uint8Array.of(1));
  staging.pin();
  for (let n = 0; n < 200; n++) {
    staging.rewind();
    staging.copy(new Uint8Array(1_000));
  }
  expect([...pinned]).toEqual([1]);
});
