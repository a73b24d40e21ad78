// @module-tag variant

import { memoryStorage, type Storage } from '@raft/core';
import { encryptedStorage } from '@raft/security';
import { type StorageSubject, storageConformance } from '@raft/testing/storage';
import { expect, it } from 'vitest';
import { kitRunner } from '../../../../tooling/vitest/kit-runner.ts';

const key = 'ab'.repeat(32);

/** For the 100,000 records of one of the cases, on a busy machine. */
const timeoutMs = 120_000;

const overMemory: StorageSubject<Storage> = {
  name: 'encryptedStorage over memoryStorage',
  setup: memoryStorage,
  storage: (place) => encryptedStorage(place, { key }),
  teardown: () => {},
  timeoutMs,
};

storageConformance(overMemory, kitRunner);

it('reports the allocated space of its store, if that does, so that a node knows whether a copy fits', async () => {
  const store = Object.assign(memoryStorage(), { allocatedBytes: async () => 4_096 });
  expect(await encryptedStorage(store, { key }).allocatedBytes?.()).toBe(4_096);
  expect(encryptedStorage(memoryStorage(), { key }).allocatedBytes).toBeUndefined();
});
