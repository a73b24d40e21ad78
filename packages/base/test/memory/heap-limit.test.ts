import { heapBytes, parentMemoryLimitBytes } from '@raft/base/internal';
import { expect, it, vi } from 'vitest';
import { memoryLimitBytes } from '../../src/memory/memory-limit.js';

const MiB = 1024 * 1024;

it.each([
  [1_024, 384],
  [512, 128],
  [256, 32],
])('a container of %i MiB leaves a member a heap of %i MiB', (container, heap) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(container * MiB);
  expect(heapBytes()).toBe(heap * MiB);
});

it.each([undefined, 0, 2 ** 64])('a container limit of %s counts as no limit', (limit) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(limit);
  expect(heapBytes()).toBeGreaterThan(384 * MiB);
});

it.each([
  ['its hard limit', '/', { limit_in_bytes: 1_024 * MiB }, 1_024],
  ['the hard limit of its own group', '/task/app/', { limit_in_bytes: 768 * MiB }, 768],
  ["a parent's limit", '/', { limit_in_bytes: 2 ** 63, stat: `rss 1\nhierarchical_memory_limit ${512 * MiB}` }, 512],
  ["Node's figure, if the limit cannot be read", '/', {}, 256],
])('a container with a reservation of 256 MiB may use %s', (_, group, given, limit) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(256 * MiB);
  const files = new Map([['/proc/self/cgroup', '5:cpu:/\n4:memory:/task/app\n']]);
  for (const [name, text] of Object.entries({ ...given, soft_limit_in_bytes: 256 * MiB })) {
    files.set(`/sys/fs/cgroup/memory${group}memory.${name}`, `${text}\n`);
  }
  expect(memoryLimitBytes((path) => files.get(path) ?? '')).toBe(limit * MiB);
});

it.each([
  ['0::/a/b/c', { 'a/memory.max': 256 * MiB, 'a/b/memory.max': 300 * MiB, 'a/b/c/memory.max': 'max' }, 256 * MiB],
  ['0::/a', { 'memory.max': 256 * MiB }, 256 * MiB],
  ['0::/a/b', { 'a/memory.max': 768 * MiB, 'a/b/memory.max': 512 * MiB }, undefined],
  ['4:memory:/a/b\n0::/', { 'memory/a/b/memory.stat': `hierarchical_memory_limit ${256 * MiB}` }, 256 * MiB],
  ['4:memory:/a/b', { 'memory/memory.stat': `hierarchical_memory_limit ${256 * MiB}` }, 256 * MiB],
  ['', {}, undefined],
])("in the cgroup %j with %j, a parent's limit below 512 MiB is %s", (group, files, limit) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(512 * MiB);
  const read = (path) =>
    `${path === '/proc/self/cgroup' ? group : (files[path.replace('/sys/fs/cgroup/', '')] ?? '')}\n`;
  expect(parentMemoryLimitBytes(read)).toBe(limit);
});
