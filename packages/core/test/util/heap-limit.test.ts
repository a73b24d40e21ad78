import { expect, it, vi } from 'vitest';
import { heapBytes } from '../../src/util/heap-limit.js';

const MiB = 1024 * 1024;

it.each([
  [1_024, 384],
  [512, 128],
  [256, 32],
])('a container of %i MiB leaves a member a heap of %i MiB', (container, heap) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(container * MiB);
  expect(heapBytes()).toBe(heap * MiB);
});

it.each([undefined, 0, 2 ** 64])('a container limit of %s is none', (limit) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(limit);
  expect(heapBytes()).toBeGreaterThan(384 * MiB);
});
