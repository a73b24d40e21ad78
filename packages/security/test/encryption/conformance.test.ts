import { memoryStorage, type Storage } from '@raft/core';
import { encryptedStorage } from '@raft/security';
import { type StorageSubject, storageConformance } from '@raft/testing/storage';
import { describe, it } from 'vitest';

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

storageConformance(overMemory, { describe, it });
